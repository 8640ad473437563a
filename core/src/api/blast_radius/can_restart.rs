//! `canRestart`: whether one broker may be stopped now.

use super::rollout::RolloutOptions;
use crate::{
    analysis::{RestartCheck, RestartFacts, first_unknown},
    api::{
        model::{
            cluster::ClusterModel,
            options::{FLAG, NATURAL, Options, Reading, options},
        },
        request::{
            declared::{Declared, Signature, fields},
            parts,
        },
    },
    cluster::BrokerId,
    error::{Error, ErrorCode},
    formats::refused,
};

options! {
    /// Options for [`ClusterModel::can_restart`].
    pub struct CanRestartOptions {
        /// The number of in-sync replicas to keep above the minimum.
        margin: u32 = NATURAL,
        /// Whether to allow a restart that is unsafe even on a healthy cluster, as with a replication factor of 1.
        allow_downtime: bool = FLAG,
    }
}

const BROKER: &[Declared] = fields! {
    /// The broker to stop.
    broker: "integer",
};

/// The broker of a request.
pub(crate) struct Restarting(pub(crate) BrokerId);

impl Options for Restarting {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        reading.object.id("broker", "the broker's id").map(Self)
    }
}

pub(crate) const SIGNATURE: Signature = Signature {
    what: "a canRestart request",
    groups: &[
        parts::BROKERS,
        parts::CURRENT,
        BROKER,
        parts::MIN_ISR,
        parts::VOTERS,
        CanRestartOptions::FIELDS,
    ],
    required: &["brokers", "current", "broker"],
};

impl ClusterModel<'_> {
    /// Returns whether a broker may be stopped now, by the rules of [`rollout`](Self::rollout).
    ///
    /// It may not while another broker is down or catching up, while a deployment is unfinished, or if a fact is missing.
    ///
    /// # Errors
    /// Returns `BROKER_ID_NOT_REGISTERED` for an unknown broker, and the errors of [`rollout`](Self::rollout).
    pub fn can_restart(&self, broker: BrokerId, options: &CanRestartOptions) -> Result<RestartCheck, Error> {
        let CanRestartOptions { margin, allow_downtime } = *options;
        let order = self
            .rollout(&RolloutOptions::default().at_once(1).margin(margin).allow_downtime(allow_downtime))?;
        let current = self.current()?;
        if first_unknown(&[broker], self.brokers(), current).is_some() {
            let what = format_args!("the cluster has no broker {broker}");
            return Err(refused("broker", ErrorCode::BrokerIdNotRegistered, what, &broker)
                .with_number("broker", broker));
        }
        let (quorum, published) = (self.details.quorum.as_ref(), self.published.as_ref());
        self.cluster.judged(|judge| {
            Ok(RestartCheck::new(broker, order, RestartFacts { current, judge, quorum, published }))
        })
    }
}
