//! The calls of the small modules. The linker drops the code that they do not reach.

#[cfg(feature = "blast-radius")]
use podstripe::value::ToJson as _;
use podstripe::{
    Error,
    api::{self, Reply},
    value::Value,
};

/// Like [`api::call`], for the calls that the enabled features select.
pub(crate) fn call(name: &str, arguments: &[Value]) -> Result<Reply, Error> {
    let argument = |at: usize| arguments.get(at).unwrap_or(&Value::Null);
    match name {
        #[cfg(feature = "place")]
        "place" => api::PlaceRequest::from_value(argument(0))
            .and_then(|it| api::place(&it))
            .map(|placed| placed.to_subset_json()),
        #[cfg(feature = "place")]
        "toReassignmentJson" => api::reassignment_json(argument(0), argument(1)),
        #[cfg(feature = "place")]
        "toReplicaAssignment" => api::replica_assignment(argument(0), argument(1), argument(2)),
        #[cfg(feature = "place")]
        "toClientCall" => api::client_call(argument(0), argument(1), argument(2), argument(3)),
        #[cfg(feature = "blast-radius")]
        "blastRadius" => api::BlastRadiusRequest::from_objects(argument(0))
            .and_then(|it| it.run_with_headline())
            .map(|found| found.to_json()),
        _ => Err(Error::internal(format_args!("this module has no call {name}"))),
    }
    .map(Reply::Text)
}
