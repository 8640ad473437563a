//! Keeps a result from being exported if it has an error, or if the format would lose a part of it.

use crate::{
    error::{Error, ErrorCode},
    spelling::Name,
    state::PlacementDetails,
};

/// Rejects the export of a result that has this error.
pub(crate) fn refuse_error(error: Option<&str>) -> Result<(), Error> {
    let Some(error) = error else { return Ok(()) };
    let message = format_args!(
        "not exported, because of an error ({error}). To export it anyway, set {}",
        Name("allowErrors")
    );
    Err(Error::new(ErrorCode::ExportRefused, message))
}

/// Rejects an export that leaves out the configs of a topic.
pub(crate) fn refuse_loss(
    details: &PlacementDetails,
    keeps_configs: &dyn Fn(&str) -> bool,
) -> Result<(), Error> {
    let Some((topic, _)) = details.configs().find(|(topic, _)| !keeps_configs(topic)) else { return Ok(()) };
    let message = format_args!(
        "not exported, because this format cannot hold the configs of topic {topic}; create it with apply or with a \
         client's call. To export it without them, set {}",
        Name("allowErrors")
    );
    Err(Error::new(ErrorCode::ExportRefused, message).with_topic(topic))
}
