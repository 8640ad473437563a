//! One broker, as the caller describes it.

use alloc::string::String;

/// A broker's id, `node.id` in Kafka: 0 to 2^31-1.
pub type BrokerId = i32;

/// A broker's rack (`broker.rack`), which may be unknown.
///
/// An unknown rack is different from no rack. With unknown racks, a placement may put all replicas of a partition in
/// one rack, so that case is reported.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Rack {
    /// The input does not show this broker's rack.
    #[default]
    Unknown,
    /// The broker has no rack.
    None,
    /// The broker's rack. The empty string is a name like any other.
    Named(String),
}

impl Rack {
    /// Returns the rack's name, if there is one.
    #[must_use]
    pub fn name(&self) -> Option<&str> {
        match self {
            Self::Named(name) => Some(name),
            Self::Unknown | Self::None => None,
        }
    }
}

/// A broker of a cluster.
///
/// ```
/// use podstripe_placement::cluster::Broker;
/// let broker = Broker { fenced: true, ..Broker::new(4).with_rack("a").with_pod("canary") };
/// assert!(broker.is_usable(), "a fenced broker still takes followers");
/// ```
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Broker {
    /// The id.
    pub id: BrokerId,
    /// The rack.
    pub rack: Rack,
    /// The pod (KIP-1095). A broker without one belongs to every pod.
    pub pod: Option<String>,
    /// Whether the broker is registered but not alive. A fenced broker gets replicas only as a follower.
    pub fenced: bool,
    /// Whether the broker is shutting down, so that it accepts no new replicas.
    pub in_controlled_shutdown: bool,
    /// Whether all its log directories are cordoned (KIP-1066), so that it accepts no new replicas.
    pub cordoned: bool,
}

impl Broker {
    /// Creates a live broker with an unknown rack and no pod.
    #[must_use]
    pub fn new(id: BrokerId) -> Self {
        Self { id, ..Self::default() }
    }

    /// Sets the rack.
    #[must_use]
    pub fn with_rack(mut self, rack: impl Into<String>) -> Self {
        self.rack = Rack::Named(rack.into());
        self
    }

    /// Sets the pod.
    #[must_use]
    pub fn with_pod(mut self, pod: impl Into<String>) -> Self {
        self.pod = Some(pod.into());
        self
    }

    /// Returns whether the controller places new replicas on this broker.
    #[must_use]
    pub const fn is_usable(&self) -> bool {
        !self.in_controlled_shutdown && !self.cordoned
    }
}
