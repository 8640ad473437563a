//! The changes of a broker's configs that endanger data.

use alloc::{collections::BTreeSet, string::String};

use super::configs::Configs;
use crate::{cluster::BrokerId, state::BROKER_RACK};

/// The direction in which a change is dangerous.
#[derive(Clone, Copy)]
enum Danger {
    /// A lower number. A negative one is unlimited.
    Lower,
    /// A higher number. An unset one is unlimited.
    Higher,
    Enabled,
    /// Any change, unless it was unset.
    Replaced,
    /// Any change of a list's members.
    OtherMembers,
}

/// A config whose change can hold a deployment.
pub(super) struct Guard {
    pub(super) name: &'static str,
    /// The configs that apply if it is unset, in order, with the factor that converts their unit.
    fallbacks: &'static [(&'static str, u64)],
    danger: Danger,
    pub(super) effect: &'static str,
}

const fn guard(name: &'static str, danger: Danger, effect: &'static str) -> Guard {
    Guard { name, fallbacks: &[], danger, effect }
}

const SHORTER: &str = "shorter retention";
const WEAKER: &str = "weaker durability";

pub(super) const RETENTION_TIME: Guard = Guard {
    fallbacks: &[("log.retention.minutes", 60_000), ("log.retention.hours", 3_600_000)],
    ..guard("log.retention.ms", Danger::Lower, SHORTER)
};
pub(super) const RETENTION_SIZE: Guard = guard("log.retention.bytes", Danger::Lower, SHORTER);
pub(super) const CLEANUP: Guard = guard("log.cleanup.policy", Danger::OtherMembers, "another cleanup policy");

pub(super) const GUARDS: &[Guard] = &[
    RETENTION_TIME,
    RETENTION_SIZE,
    guard("offsets.retention.minutes", Danger::Lower, SHORTER),
    guard("log.cleaner.delete.retention.ms", Danger::Lower, SHORTER),
    guard("log.cleaner.min.compaction.lag.ms", Danger::Lower, SHORTER),
    CLEANUP,
    guard("min.insync.replicas", Danger::Lower, WEAKER),
    guard("unclean.leader.election.enable", Danger::Enabled, WEAKER),
    guard("default.replication.factor", Danger::Lower, WEAKER),
    guard("offsets.topic.replication.factor", Danger::Lower, WEAKER),
    guard("transaction.state.log.replication.factor", Danger::Lower, WEAKER),
    guard("transaction.state.log.min.isr", Danger::Lower, WEAKER),
    guard("log.flush.interval.messages", Danger::Higher, WEAKER),
    Guard {
        fallbacks: &[("log.flush.scheduler.interval.ms", 1)],
        ..guard("log.flush.interval.ms", Danger::Higher, WEAKER)
    },
    guard("authorizer.class.name", Danger::Replaced, "a lost authorizer"),
    guard(BROKER_RACK, Danger::Replaced, "another rack"),
];

/// Parses a limit of Kafka's, for which a negative number means none.
pub(super) fn limit(value: &str) -> Option<u64> {
    Some(value.trim().parse::<i64>().ok()?.try_into().unwrap_or(u64::MAX))
}

impl Guard {
    pub(super) fn names(&self) -> impl Iterator<Item = &'static str> {
        [self.name].into_iter().chain(self.fallbacks.iter().map(|(name, _)| *name))
    }

    pub(super) fn is_among(&self, names: &BTreeSet<String>) -> bool {
        self.names().any(|name| names.contains(name))
    }

    /// Returns the name and the value of the config that applies on a broker, or `None` if it has no such config.
    pub(super) fn setting<'c>(
        &self,
        configs: &'c Configs,
        broker: BrokerId,
    ) -> Option<(&'static str, &'c str)> {
        let known = || self.names().filter_map(|name| Some((name, configs.get(broker, name)?)));
        known().find(|(_, value)| !value.is_empty()).or_else(|| known().next())
    }

    /// Returns the number that applies on a broker, in the unit of `name`.
    pub(super) fn number(&self, configs: &Configs, broker: BrokerId) -> Option<u64> {
        let (name, value) = self.setting(configs, broker)?;
        let factor = self.fallbacks.iter().find(|(other, _)| *other == name).map_or(1, |(_, factor)| *factor);
        if value.is_empty() { Some(u64::MAX) } else { Some(limit(value)?.saturating_mul(factor)) }
    }

    /// Returns whether a broker's change endangers data. One that cannot be interpreted does.
    pub(super) fn is_violated(&self, former: &Configs, current: &Configs, broker: BrokerId) -> bool {
        let (before, after) = (self.setting(former, broker), self.setting(current, broker));
        let Some((_, old)) = before.filter(|_| before != after) else { return false };
        let new = after.map_or("", |(_, value)| value);
        let numbers = self.number(former, broker).zip(self.number(current, broker));
        match self.danger {
            Danger::Lower => numbers.is_none_or(|(old, new)| new < old),
            Danger::Higher => numbers.is_none_or(|(old, new)| new > old),
            Danger::Enabled => !new.eq_ignore_ascii_case("false"),
            Danger::Replaced => !old.is_empty(),
            Danger::OtherMembers => {
                let includes = |list: &str, others: &str| {
                    others.split(',').all(|other| list.split(',').any(|own| own.trim() == other.trim()))
                };
                !includes(old, new) || !includes(new, old)
            }
        }
    }
}
