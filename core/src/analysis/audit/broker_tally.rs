//! The brokers that are registered or have a replica, and what each carries while it is counted.

use alloc::{collections::BTreeMap, vec, vec::Vec};

use crate::{
    analysis::{BrokerLoad, Judge, balance::Carried},
    cluster::{Broker, BrokerId},
    sorting::OrderBy as _,
    state::Leader,
};

/// A partition by its topic and its id.
pub(crate) type Partition<'a> = (&'a str, i32);

/// The brokers of a cluster, and those without a registration that have a replica.
#[derive(Debug)]
pub(crate) struct Hosts<'a> {
    judge: &'a Judge<'a>,
    /// Those that are registered, in the order of the judge's index: small, as each replica is counted here.
    carried: Vec<Carried>,
    /// The first partition of which each of them has a replica.
    firsts: Vec<Option<Partition<'a>>>,
    /// Those that are not registered: few, where the brokers are given at all.
    strangers: BTreeMap<BrokerId, (Carried, Partition<'a>)>,
}

/// What was counted of one broker.
#[derive(Debug)]
pub(crate) struct Host<'a> {
    /// The broker, if it is registered.
    pub(crate) broker: Option<&'a Broker>,
    pub(crate) load: BrokerLoad,
    /// The first partition of which it has a replica, if it has any.
    pub(crate) first: Option<Partition<'a>>,
}

impl<'a> Hosts<'a> {
    pub(crate) fn new(judge: &'a Judge<'a>) -> Self {
        let count = judge.index().ids().len();
        Self {
            judge,
            carried: vec![Carried::default(); count],
            firsts: vec![None; count],
            strangers: BTreeMap::new(),
        }
    }

    /// A partition with these replicas, and who leads it now.
    pub(crate) fn add(&mut self, partition: Partition<'a>, replicas: &[BrokerId], leader: Leader) {
        if let Leader::Broker(leader) = leader
            && let Some(carried) = self.judge.index().place(leader).and_then(|at| self.carried.get_mut(at))
        {
            carried.current_leaders += 1;
        }
        for (at, id) in replicas.iter().enumerate() {
            let place = self.judge.index().place(*id);
            let Some((place, carried)) = place.and_then(|at| Some((at, self.carried.get_mut(at)?))) else {
                let (carried, _) = self.strangers.entry(*id).or_insert((Carried::default(), partition));
                carried.add(at == 0);
                continue;
            };
            carried.add(at == 0);
            if carried.replicas == 1
                && let Some(first) = self.firsts.get_mut(place)
            {
                *first = Some(partition);
            }
        }
    }

    /// All of them, ascending by id. `shows_leaders` says whether the source names every partition's leader.
    pub(crate) fn all(&self, shows_leaders: bool) -> Vec<Host<'a>> {
        let host = |id: BrokerId, carried: &Carried, first| {
            let broker = self.judge.broker(id);
            let mut load = BrokerLoad::new(broker.unwrap_or(&Broker::new(id)));
            load.preferred_leaders = carried.preferred_leaders.into();
            load.current_leaders = shows_leaders.then_some(carried.current_leaders.into());
            load.replicas = carried.replicas.into();
            Host { broker, load, first }
        };
        let registered = self.judge.index().ids().iter().zip(&self.carried).zip(&self.firsts);
        let registered = registered.map(|((id, carried), first)| host(*id, carried, *first));
        let strangers = self.strangers.iter().map(|(id, (carried, first))| host(*id, carried, Some(*first)));
        let mut all: Vec<_> = registered.chain(strangers).collect();
        all.order_by_key(|host| host.load.broker);
        all
    }
}
