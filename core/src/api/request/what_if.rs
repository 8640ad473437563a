//! Other intervals and pod sizes that a report is to show.

use alloc::vec::Vec;

use crate::{
    analysis::WhatIfChoices,
    cluster::Cluster,
    error::{Error, ErrorCode},
    spelling::Name,
    value::{Field, Object},
};

/// The field `whatIf`, if it is there: `{"intervals": [10], "podSizes": [3]}`.
pub(crate) fn what_if_from(object: &Object<'_>, cluster: &Cluster) -> Result<Option<WhatIfChoices>, Error> {
    let Some(field) = object.get("whatIf")? else { return Ok(None) };
    if cluster.brokers().is_empty() {
        return Err(object.missing(
            "brokers",
            format_args!("the brokers, because {} needs the broker count", Name("whatIf")),
        ));
    }
    let object = field.object("a what-if object", &["intervals", "podSizes"])?;
    let brokers = i64::try_from(cluster.brokers().len()).unwrap_or(i64::MAX);
    Ok(Some(WhatIfChoices {
        intervals: numbers_in(&object, "intervals", "intervals", i32::MAX.into())?,
        pod_sizes: numbers_in(&object, "podSizes", "pod sizes", brokers)?,
    }))
}

/// A list of numbers from 1 on.
fn numbers_in(
    object: &Object<'_>,
    name: &'static str,
    what: &str,
    largest: i64,
) -> Result<Option<Vec<u64>>, Error> {
    const MOST: usize = 100;
    let Some(field) = object.get(name)? else { return Ok(None) };
    let number = |field: Field<'_>| Ok(field.integer(1, largest, ErrorCode::InvalidRequest)?.unsigned_abs());
    field.list(what, MOST)?.map(number).collect::<Result<_, Error>>().map(Some)
}
