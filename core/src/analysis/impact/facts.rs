//! What is to be known of each broker, by its place in an index: looked up once for each replica.

use alloc::{vec, vec::Vec};

use super::input::Input;
use crate::{
    analysis::{BrokerStatus, Racks},
    cluster::BrokerId,
    error::{Error, ErrorCode, listed},
    spelling::Name,
};

/// A registered broker.
#[derive(Clone, Copy, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub(super) struct Fact {
    pub(super) podless: bool,
    /// Whether its exposure is wanted.
    pub(super) exposed: bool,
    pub(super) offline: bool,
    pub(super) cordoned: bool,
    /// Whether one of its log directories cannot be read.
    pub(super) dir_failed: bool,
}

/// All registered brokers.
#[derive(Debug)]
pub(super) struct Facts<'a> {
    pub(super) racks: Racks<'a>,
    /// By their places among those of the racks.
    brokers: Vec<Fact>,
}

impl<'a> Facts<'a> {
    /// # Errors
    /// `BROKER_ID_NOT_REGISTERED` if exposure or free bytes are of a broker that is not.
    pub(super) fn new(input: &Input<'a>) -> Result<Self, Error> {
        let racks = Racks::new(input.cluster);
        let mut brokers = vec![Fact::default(); racks.index().ids().len()];
        let rules = input.judge.eligibility().active_rules();
        let mut fact = |id: BrokerId, set: &dyn Fn(&mut Fact)| {
            if let Some(fact) = racks.index().place(id).and_then(|at| brokers.get_mut(at)) {
                set(fact);
            }
        };
        for broker in input.cluster.brokers() {
            let is_ruled = |pod: &str| rules.iter().any(|rule| rule.pod == pod);
            let exposed = input.exposed.is_none() && broker.pod.as_deref().is_some_and(is_ruled);
            let podless = broker.pod.is_none();
            fact(broker.id, &|fact| {
                *fact = Fact {
                    podless,
                    exposed,
                    offline: broker.fenced,
                    cordoned: broker.cordoned,
                    dir_failed: false,
                };
            });
        }
        for dir in &input.sizes.failed {
            fact(dir.broker, &|fact| fact.dir_failed = true);
        }
        for id in input.exposed.unwrap_or_default() {
            fact(*id, &|fact| fact.exposed = true);
        }
        let facts = Self { racks, brokers };
        for id in input.exposed.unwrap_or_default() {
            facts.check_registered(*id, || alloc::format!("{}", Name("exposedBrokers")))?;
        }
        for id in input.usable.keys() {
            facts.check_registered(*id, || alloc::format!("{}.{id}", Name("usableBytes")))?;
        }
        Ok(facts)
    }

    /// The brokers, ascending.
    pub(super) fn ids(&self) -> &[BrokerId] {
        self.racks.index().ids()
    }

    /// The place of a broker among them.
    pub(super) fn place(&self, id: BrokerId) -> Option<usize> {
        self.racks.index().place(id)
    }

    /// A broker, if it is registered.
    pub(super) fn get(&self, id: BrokerId) -> Option<&Fact> {
        self.brokers.get(self.place(id)?)
    }

    /// The brokers of which this holds, ascending.
    pub(super) fn which(&self, is_wanted: impl Fn(&Fact) -> bool) -> Vec<BrokerId> {
        let brokers = self.ids().iter().zip(&self.brokers);
        brokers.filter(|(_, fact)| is_wanted(fact)).map(|(id, _)| *id).collect()
    }

    /// What a broker can do for a reassignment.
    pub(super) fn status(&self, id: BrokerId) -> BrokerStatus {
        self.get(id).map_or(BrokerStatus::NotRegistered, |fact| BrokerStatus::Registered {
            live: !fact.offline,
            cordoned: fact.cordoned,
        })
    }

    fn check_registered(&self, id: BrokerId, field: impl Fn() -> alloc::string::String) -> Result<(), Error> {
        if self.place(id).is_some() {
            return Ok(());
        }
        let field = field();
        let what = format_args!("{field}: broker {id} is not registered; there are {}", listed(self.ids()));
        Err(Error::new(ErrorCode::BrokerIdNotRegistered, what)
            .with_field(field)
            .with_value(&id)
            .with_number("broker", id))
    }
}
