//! What else wakes groups beside a plan, as requests give it.

use alloc::vec::Vec;

use crate::{analysis::OtherChanges, error::Error, formats::names_from, value::Object};

/// The field `otherChanges`, if it is there.
pub(crate) fn other_changes_from(object: &Object<'_>) -> Result<Option<OtherChanges>, Error> {
    let Some(field) = object.get("otherChanges")? else { return Ok(None) };
    let known = ["partitionsAdded", "topicsCreated", "topicsDeleted", "groupVersionRaised"];
    let object = field.object("changes outside the plan", &known)?;
    let names = |name| object.get(name)?.map_or(Ok(Vec::new()), |field| names_from(&field));
    Ok(Some(OtherChanges {
        partitions_added: names("partitionsAdded")?,
        topics_created: names("topicsCreated")?,
        topics_deleted: names("topicsDeleted")?,
        group_version_raised: object.flag_or("groupVersionRaised", false)?,
    }))
}
