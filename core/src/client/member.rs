//! The members of a consumer group, and what they are subscribed to.

use alloc::{string::String, sync::Arc, vec::Vec};

use crate::{setter::setter, state::TopicId};

/// A member of a group.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Member {
    /// The member id, which the group coordinator or the client has made up.
    pub id: String,
    /// `group.instance.id` of a static member.
    pub instance_id: Option<String>,
    /// `client.id`.
    pub client_id: Option<String>,
    /// The topics that it is subscribed to. Members mostly share them.
    pub topics: Arc<[String]>,
    /// The partitions that are assigned to it now, by topic.
    pub partitions: Vec<(String, Vec<u32>)>,
    /// Whether it is a canary, if somebody says so of this very member.
    pub canary: Option<bool>,
}

impl Member {
    /// A member that holds nothing yet.
    #[must_use]
    pub fn new(id: impl Into<String>, topics: impl Into<Arc<[String]>>) -> Self {
        Self { id: id.into(), topics: topics.into(), ..Self::default() }
    }

    setter!(fn with_instance_id, instance_id: impl Into<String> => Some(instance_id.into()));
    setter!(fn with_partitions, partitions: Vec<(String, Vec<u32>)>);
    setter!(const fn with_canary, canary: Some(bool));
}

/// A topic that a group may read.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct GroupTopic {
    /// The name.
    pub name: String,
    /// How many partitions it has.
    pub partitions: u32,
    /// The id, by which the coordinator orders topics.
    pub id: Option<TopicId>,
}

impl GroupTopic {
    /// A topic.
    #[must_use]
    pub fn new(name: impl Into<String>, partitions: u32, id: Option<TopicId>) -> Self {
        Self { name: name.into(), partitions, id }
    }
}

/// Which members are canaries, unless a member says it of itself.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct CanaryMembers {
    /// What their client ids begin with.
    pub client_id_prefixes: Vec<String>,
    /// Their instance ids.
    pub instance_ids: Vec<String>,
}

impl CanaryMembers {
    /// Members with such client ids or instance ids.
    #[must_use]
    pub const fn new(client_id_prefixes: Vec<String>, instance_ids: Vec<String>) -> Self {
        Self { client_id_prefixes, instance_ids }
    }

    /// Whether this member is one.
    #[must_use]
    pub fn has(&self, member: &Member) -> bool {
        let named = || {
            let (client, instance) = (member.client_id.as_deref(), member.instance_id.as_deref());
            self.client_id_prefixes.iter().any(|prefix| client.is_some_and(|id| id.starts_with(prefix)))
                || self.instance_ids.iter().any(|id| instance == Some(id))
        };
        member.canary.unwrap_or_else(named)
    }
}
