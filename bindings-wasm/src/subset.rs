//! The calls of `podstripe/place` by name. What they do not reach is not linked: a third of the whole is left.

use podstripe::{
    Error,
    api::{self, Reply},
    value::Value,
};

/// As [`api::call`], of these alone: the glue has no others.
pub(crate) fn call(name: &str, arguments: &[Value]) -> Result<Reply, Error> {
    let argument = |at: usize| arguments.get(at).unwrap_or(&Value::Null);
    match name {
        "place" => api::PlaceRequest::from_value(argument(0))
            .and_then(|it| api::place(&it))
            .map(|placed| placed.to_json()),
        "toReassignmentJson" => api::reassignment_json(argument(0)),
        "toReplicaAssignment" => api::replica_assignment(argument(0), argument(1)),
        _ => Err(Error::internal(format_args!("podstripe/place has no call {name}"))),
    }
    .map(Reply::Text)
}
