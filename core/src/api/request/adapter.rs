//! Generates the typed requests, which adapt a struct of facts and options to a method of [`ClusterModel`].

use alloc::{sync::Arc, vec::Vec};

use crate::{
    analysis::{DiskLimits, KafkaVersion},
    api::model::cluster::ClusterModel,
    cluster::Cluster,
    findings::Finding,
    planning::ruled_cluster::RuledCluster,
    state::{ClusterState, Group, LogDirs, Quorum},
};

/// The facts that a request lends to a model.
#[derive(Default)]
pub(crate) struct Facts<'a> {
    pub(crate) cluster: Option<&'a RuledCluster>,
    /// The brokers of a request that has no rules.
    pub(crate) brokers: Option<&'a Cluster>,
    pub(crate) current: Option<&'a ClusterState>,
    pub(crate) min_isr: Option<&'a u32>,
    pub(crate) kafka_version: Option<&'a KafkaVersion>,
    pub(crate) notes: Option<&'a Vec<Finding>>,
    pub(crate) disks: Option<&'a DiskLimits>,
    pub(crate) log_dirs: Option<&'a LogDirs>,
    pub(crate) groups: Option<&'a Vec<Group>>,
    pub(crate) quorum: Option<&'a Quorum>,
}

impl<'a> Facts<'a> {
    pub(crate) fn model(self) -> ClusterModel<'a> {
        let (unruled, notes) = (self.brokers.cloned().map(RuledCluster::new), self.notes.map(Vec::as_slice));
        let mut model =
            ClusterModel::of(self.cluster.or(unruled.as_ref()), self.current, notes.unwrap_or(&[]))
                .with_min_insync_replicas(self.min_isr.copied())
                .with_storage(self.log_dirs, self.disks.unwrap_or(&DiskLimits::default()));
        let details = Arc::make_mut(&mut model.details);
        (details.groups, details.quorum) = (self.groups.cloned(), self.quorum.cloned());
        match self.kafka_version {
            Some(version) => model.with_kafka_version(*version),
            None => model,
        }
    }
}

/// Defines `fact!`, which looks up one property of a fact.
///
/// A row has the field's doc, name, form, type and default; how it is taken from a model; and the field of [`Facts`]
/// that puts it back. A fact without a default is a parameter of `new`. The file of a request imports the types.
macro_rules! facts {
    ($(
        #[doc = $doc:literal]
        $name:ident $(as $form:ident)?: $Type:ty $(= $default:expr)?,
        take |$($input:ident),+| $take:expr, put $slot:ident;
    )+) => {
        macro_rules! fact {
            $(
                (doc $name $($form)?) => { $doc };
                (type $name $($form)?) => { $Type };
                (default $name $($form)?, $field:ident) => { $(let $field = $default;)? };
                (take $name $($form)?, $inputs:expr) => {{ let ($($input,)+) = $inputs; $take }};
                (put $name $($form)?, $facts:ident, $value:expr) => { $facts.$slot = $value.into() };
            )+
        }
    };
}

facts! {
    /// The brokers and isolation rules.
    cluster: RuledCluster,
        take |model| model.listed_brokers()?.clone(), put cluster;
    /// The brokers and isolation rules.
    cluster as or_empty: RuledCluster = RuledCluster::new(Cluster::default()),
        take |model| model.cluster.clone(), put cluster;
    /// The brokers and isolation rules. A cluster without brokers is treated as `None`.
    cluster as optional: Option<RuledCluster> = None,
        take |model| Some(model.cluster.clone()), put cluster;
    /// The brokers with their racks.
    cluster as brokers: Cluster,
        take |model| model.listed_brokers()?.cluster.clone(), put brokers;
    /// The brokers.
    cluster as brokers_or_empty: Cluster = Cluster::default(),
        take |model| model.cluster.cluster.clone(), put brokers;
    /// The current topics.
    current: ClusterState,
        take |model| model.take_topics()?, put current;
    /// The current topics.
    current as optional: Option<ClusterState> = None,
        take |model| model.take_topics().ok(), put current;
    /// The `min.insync.replicas` for topics that do not show their own. Defaults to 1.
    min_insync_replicas: Option<u32> = None,
        take |model| model.min_isr, put min_isr;
    /// The Kafka release that runs reassignments. Defaults to the newest known release.
    kafka_version: KafkaVersion = KafkaVersion::NEWEST,
        take |model| model.kafka_version(), put kafka_version;
    /// Notes from parsing the inputs, copied to the result.
    notes: Vec<crate::findings::Finding> = Vec::new(),
        take |model, parts| model.notes_on(parts), put notes;
    /// The disk capacities, and the limit on their use.
    disks: DiskLimits = DiskLimits::new(Vec::new()),
        take |model, max_percent| model.disk_limits(max_percent), put disks;
    /// The replica sizes.
    log_dirs: Option<LogDirs> = None,
        take |model| model.log_dirs(), put log_dirs;
    /// The contents of the brokers' log directories.
    log_dirs as if_read: Option<LogDirs> = None,
        take |model| model.read_sizes().map(Sizes::to_log_dirs), put log_dirs;
    /// Replica sizes and unreadable log directories.
    log_dirs as or_empty: LogDirs = LogDirs::default(),
        take |model| model.log_dirs().unwrap_or_default(), put log_dirs;
    /// The cluster's groups.
    groups: Vec<Group> = Vec::new(),
        take |model| model.groups().to_vec(), put groups;
    /// The controller quorum. It is not checked if this is `None`.
    quorum: Option<Quorum> = None,
        take |model| model.details.quorum.clone(), put quorum;
}

/// Defines a request with `new`, `from_value`, `from_model`, and `facts`, which leads back to a model.
///
/// - `facts` lists rows of the table above, each with the input that `take` needs and any further doc. They are taken
///   in this order, which decides the error if several are missing.
/// - The request's own fields follow, as `name: Type = default => value in from_model`.
/// - `from_value` is given the expression that reads the model and the arguments of `from_model`.
/// - Any further items, such as setters, join the same `impl` block.
///
/// The file of a request imports `ClusterModel`, `Error` and `Value`.
macro_rules! adapter {
    (
        $(#[$meta:meta])*
        pub struct $Name:ident from |$model:ident, $arguments:tt: $Arguments:ty| {
            facts { $($(#[$fact_doc:meta])* $fact:ident $(as $form:ident)? $(($input:expr))?),+ $(,)? }
            $($(#[$doc:meta])+ $vis:vis $field:ident: $Type:ty $(= $default:expr)? => $take:expr,)*
        }
        $(#[$new_doc:meta])+
        pub $($new:ident)+($($required:ident: $Required:ty),+);
        $(#[$read_doc:meta])*
        pub fn from_value($($parameter:ident: $Parameter:ty)?) = |$base:ident, $request:ident| $read:expr;
        $($item:tt)*
    ) => {
        $(#[$meta])*
        #[non_exhaustive]
        pub struct $Name {
            $(
                #[doc = $crate::api::request::adapter::fact!(doc $fact $($form)?)]
                $(#[$fact_doc])*
                pub $fact: $crate::api::request::adapter::fact!(type $fact $($form)?),
            )+
            $($(#[$doc])+ $vis $field: $Type,)*
        }

        impl $Name {
            $(#[$new_doc])+
            #[must_use]
            pub $($new)+($($required: $Required),+) -> Self {
                $($crate::api::request::adapter::fact!(default $fact $($form)?, $fact);)+
                $($(let $field = $default;)?)*
                Self { $($fact,)+ $($field,)* }
            }

            /// Reads a request from plain data.
            ///
            /// It takes the same fields as the call in JavaScript, whose TypeScript declarations describe them.
            $(#[$read_doc])*
            ///
            /// # Errors
            /// Returns `INVALID_REQUEST` or a format error, with the field path.
            pub fn from_value($($parameter: $Parameter,)? $request: &Value) -> Result<Self, Error> {
                let $base = ClusterModel::default();
                let (model, arguments) = $read?;
                Self::from_model(model, arguments)
            }

            pub(crate) fn from_model(mut $model: ClusterModel<'_>, $arguments: $Arguments) -> Result<Self, Error> {
                Ok(Self {
                    $($fact: $crate::api::request::adapter::fact!(take $fact $($form)?, (&mut $model, $($input)?)),)+
                    $($field: $take,)*
                })
            }

            pub(crate) fn facts(&self) -> $crate::api::request::adapter::Facts<'_> {
                let mut facts = $crate::api::request::adapter::Facts::default();
                $($crate::api::request::adapter::fact!(put $fact $($form)?, facts, &self.$fact);)+
                facts
            }

            $($item)*
        }
    };
}

pub(crate) use {adapter, fact};
