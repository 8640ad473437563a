//! What the leaders of Kafka's own topics coordinate, and which partition is whose.

/// What the leader of a partition coordinates.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Coordinates {
    /// Consumer groups: `__consumer_offsets`.
    Groups,
    /// Transactions: `__transaction_state`.
    Transactions,
    /// Share groups: `__share_group_state`.
    Shares,
}

impl Coordinates {
    /// What a topic's leaders coordinate, if it is one of those topics.
    pub(crate) fn of(topic: &str) -> Option<Self> {
        match topic {
            "__consumer_offsets" => Some(Self::Groups),
            "__transaction_state" => Some(Self::Transactions),
            "__share_group_state" => Some(Self::Shares),
            _ => None,
        }
    }

    /// What a sentence calls those leaders.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Groups => "group coordinators",
            Self::Transactions => "transaction coordinators",
            Self::Shares => "share coordinators",
        }
    }
}
