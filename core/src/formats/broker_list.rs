//! The argument `--broker-list` of Kafka's tools: `0,1,2`.
//!
//! Kafka's own reading fails at a blank; here blanks around an id are taken, since none can be meant.

use alloc::vec::Vec;

use super::text::{broker_ids, refused};
use crate::{
    cluster::BrokerId,
    error::{Error, ErrorCode, listed},
    limits::{MAX_BROKERS, MAX_TEXT_BYTES},
    state::repeated,
    value::checked_text,
};

/// Reads broker ids, in input order.
///
/// ```
/// use podstripe::formats::parse_broker_list;
/// assert_eq!(parse_broker_list("brokers", "4, 0,12")?, [4, 0, 12]);
/// let error = parse_broker_list("brokers", "0,1,1").unwrap_err();
/// assert_eq!(error.message(), "brokers: Broker list contains duplicate entries: [1]");
/// # Ok::<(), podstripe::Error>(())
/// ```
///
/// # Errors
/// Returns `PARSE_ERROR` for an invalid id, or `INVALID_REQUEST` with Kafka's message for duplicate ids.
pub fn parse_broker_list(source: &str, text: &str) -> Result<Vec<BrokerId>, Error> {
    let ids = broker_ids(source, checked_text(source, text, MAX_TEXT_BYTES)?.trim(), ',', MAX_BROKERS)?;
    let repeated = repeated(&ids);
    if repeated.is_empty() {
        return Ok(ids);
    }
    let shown = listed(&repeated);
    Err(refused(
        source,
        ErrorCode::InvalidRequest,
        format_args!("Broker list contains duplicate entries: [{shown}]"),
        &shown,
    ))
}
