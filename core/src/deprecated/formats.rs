//! Former names of `formats`.

use alloc::{collections::BTreeMap, string::String};

use crate::{cluster::BrokerId, formats::BrokerSetEntry};

renamed! {
    BrokerSet = BrokerSetEntry;
    NameMap = BTreeMap<BrokerId, Option<String>>;
}
