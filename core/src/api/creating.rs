//! The calls of the npm package's entry `podstripe/create`. They run the same code as those of
//! [`call`](super::call()), but link no planner, execution step, or reader of text.

use super::{
    Reply,
    model::cluster::ClusterModel,
    placement::{
        export::{client_call, reassignment_json, replica_assignment},
        flat::FlatPlacement,
    },
    reply::{AsReply, Receive as _},
};
use crate::{
    error::{Error, ErrorCode},
    formats::Readers,
    value::{Complete, ToJson as _, Value},
};

/// A cluster that can only place and grow topics.
#[doc(hidden)]
#[derive(Debug)]
pub struct CreatingModel(ClusterModel<'static>);

impl Default for CreatingModel {
    fn default() -> Self {
        Self(ClusterModel::empty(Readers::JSON))
    }
}

impl CreatingModel {
    /// Like [`ClusterModel::from_value`].
    ///
    /// # Errors
    /// Returns its errors, or `UNEXPECTED_FORMAT` for an input that is neither data nor JSON.
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        ClusterModel::from_value_with(request, Readers::JSON).map(Self)
    }

    /// Like [`ClusterModel::call`].
    ///
    /// # Errors
    /// Returns its errors, or `INVALID_REQUEST` for a call that only the full entry has.
    pub fn call(&self, name: &str, arguments: &[Value]) -> Result<Reply, Error> {
        let (model, at) = (&self.0, |place: usize| arguments.get(place).unwrap_or(&Value::Null));
        Ok(match name {
            "place" | "addPartitions" => AsReply.data(model.place_value(name, at(0))?),
            "checkedPlace" => AsReply.data(model.checked_place(at(0))?),
            "summary" => AsReply.data(model.summary()),
            // No field of a topic has a number beside it, so this shares the serializer of snapshots.
            "topics" => Reply::Text(Complete(model.topics().map(|state| state.topics.as_slice())).to_json()),
            "toExactJson" => Reply::Text(model.to_exact_json()),
            "toJson" => Reply::Text(model.to_json_value(at(0))?),
            "toReassignmentJson" => Reply::Text(reassignment_json(at(0), at(1))?),
            "toReplicaAssignment" => Reply::Text(replica_assignment(at(0), at(1), at(2))?),
            "toClientCall" => Reply::Text(client_call(at(0), at(1), at(2), at(3))?),
            _ => return Err(only_in_full_entry(name)),
        })
    }

    /// Like [`ClusterModel::derive`].
    ///
    /// # Errors
    /// Returns the errors of [`ClusterModel::after`], or `INVALID_REQUEST` for any other name.
    pub fn derive(&self, name: &str, argument: &Value) -> Result<Self, Error> {
        if name == "after" { self.0.after_value(argument).map(Self) } else { Err(only_in_full_entry(name)) }
    }

    /// Like [`ClusterModel::place_flat`].
    ///
    /// # Errors
    /// Returns its errors.
    pub fn place_flat(&self, request: &Value) -> Result<FlatPlacement, Error> {
        self.0.place_flat(request)
    }
}

fn only_in_full_entry(name: &str) -> Error {
    let message = format_args!("podstripe/create has no {name}; import from \"podstripe\"");
    Error::new(ErrorCode::InvalidRequest, message)
}
