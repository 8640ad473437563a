//! The output of `aws kafka list-nodes`: `{"NodeInfoList": [{"BrokerNodeInfo": {"BrokerId": 1}}]}`.

use alloc::{string::ToString as _, vec::Vec};

use crate::{
    cluster::{Broker, Rack},
    error::{Error, ErrorCode},
    findings::{Finding, FindingCode},
    limits::MAX_BROKERS,
    value::{Field, Value},
};

/// Reads the brokers of an Amazon MSK node list. Returns `None` for any other JSON.
pub(super) fn msk_brokers_from(
    field: &Field<'_>,
    notes: &mut Vec<Finding>,
) -> Result<Option<Vec<Broker>>, Error> {
    let Ok(root) = field.open_object("nodes") else { return Ok(None) };
    let Some(listed) = root.first_of(&["NodeInfoList", "nodeInfoList"])? else { return Ok(None) };
    if let Some(token) = root.first_of(&["NextToken", "nextToken"])?.filter(|token| !token.value().is_null())
    {
        let what = format_args!("this is one page of a longer node list; list the nodes without a limit");
        return Err(token.error(ErrorCode::InvalidRequest, what));
    }
    let mut brokers = Vec::new();
    for node in listed.list("nodes", MAX_BROKERS)? {
        let info = node.open_object("a node")?.first_of(&["BrokerNodeInfo", "brokerNodeInfo"])?;
        // Controllers have no broker information.
        let Some(info) = info.filter(|info| !info.value().is_null()) else { continue };
        let info = info.open_object("a broker")?;
        let id = info
            .first_of(&["BrokerId", "brokerId"])?
            .ok_or_else(|| info.missing("BrokerId", "the broker's id"))?;
        let id = match id.value() {
            // The API declares the id as a double, so it may be written as 1.0.
            Value::Float(_) => {
                let whole = id.value().to_string().trim_end_matches(".0").parse().ok().filter(|id| *id >= 0);
                whole.ok_or_else(|| id.expected(format_args!("a broker id")))?
            }
            _ => id.id()?,
        };
        brokers.push(Broker { rack: Rack::Unknown, ..Broker::new(id) });
    }
    notes.push(Finding::note(
        FindingCode::RacksUnknown,
        "MSK's node list shows no racks or broker states; give a rack map",
    ));
    Ok(Some(brokers))
}
