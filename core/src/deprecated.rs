//! Aliases for the names of earlier releases. Each submodule is re-exported by the public module of the same name.
//!
//! `docs/upgrading.md` lists the changes that an alias cannot cover.

/// Declares deprecated type aliases.
macro_rules! renamed {
    ($($old:ident $(<$lifetime:lifetime>)? = $new:ty;)*) => {$(
        #[doc = concat!("The former name of `", stringify!($new), "`.")]
        #[deprecated = "renamed; use the type that this alias refers to"]
        pub type $old $(<$lifetime>)? = $new;
    )*};
}

pub(crate) mod api {
    use alloc::{string::String, vec, vec::Vec};
    use core::slice;

    use crate::{
        api::{
            FlatPlacement, Generated, Metadata, PlaceRequest, Placement, PlacementWarning, Reply, call, place,
        },
        error::Error,
        formats::BrokersText,
        value::{ToJson, Value},
    };

    renamed! {
        BrokersAnswer = BrokersText;
        FlatAnswer = FlatPlacement;
        GenerateAnswer = Generated;
        MetadataAnswer = Metadata;
        PlaceAnswer = Placement;
        Warning = PlacementWarning;
    }

    macro_rules! calls_by_name {
        ($($function:ident = $name:literal;)*) => {$(
            #[doc = concat!("Runs the call `", $name, "` and returns its result as text.")]
            ///
            /// # Errors
            /// Returns the errors of that call.
            #[deprecated = "use `api::call` and `Reply::into_text`, or the typed function"]
            pub fn $function(request: &Value) -> Result<String, Error> {
                call($name, slice::from_ref(request)).map(Reply::into_text)
            }
        )*};
    }

    calls_by_name! {
        audit_value = "audit";
        blast_radius_value = "blastRadius";
        convert_value = "convert";
        copy_time_value = "copyTime";
        diff_value = "diff";
        explain_value = "explain";
        find_strays_value = "findStrays";
        follower_start_value = "followerStart";
        generate_text = "generateText";
        generate_value = "generate";
        group_hash_value = "groupHash";
        impact_value = "impact";
        parse_value = "parse";
        preflight_value = "preflight";
        topic_hash_value = "topicHash";
        topic_hashes_value = "topicHashes";
        validate_value = "validate";
    }

    /// Places the topics of a request given as plain data.
    ///
    /// # Errors
    /// Returns the errors of [`PlaceRequest::from_value`] and [`place`].
    #[deprecated = "use `place(&PlaceRequest::from_value(request)?)`"]
    pub fn place_value(request: &Value) -> Result<Placement, Error> {
        place(&PlaceRequest::from_value(request)?)
    }

    // Not marked as deprecated: an inherent method takes precedence, so users of the trait would get the warning too.
    macro_rules! inherent_to_json {
        ($($owner:ty),*) => {$(
            impl $owner {
                /// Returns the same text as [`ToJson::to_json`], without the need to import the trait.
                #[must_use]
                pub fn to_json(&self) -> String {
                    ToJson::to_json(self)
                }
            }
        )*};
    }

    inherent_to_json!(BrokersText, Error, Metadata, Placement);

    impl FlatPlacement {
        /// Returns the result as JSON, without the lists.
        #[deprecated = "use `ToJson::to_json`"]
        #[must_use]
        pub fn head(&self) -> String {
            self.to_json()
        }

        /// Returns two lists for each topic, its replicas and its specs. Both are `None` if the topic failed.
        #[deprecated = "use `into_topics`"]
        #[must_use]
        pub fn into_lists(self) -> Vec<Option<Vec<i32>>> {
            let mut pairs = vec![[None, None]; self.0.topics.len()];
            for topic in self.into_topics() {
                if let Some(pair) = pairs.get_mut(topic.place) {
                    *pair = [Some(topic.replicas), Some(topic.specs)];
                }
            }
            pairs.into_flattened()
        }
    }
}

pub(crate) mod analysis {
    use alloc::vec::Vec;

    use crate::{
        analysis::{
            BrokerIndex, ChangeKind, Condition, DiffSummary, Extent, FactorFit, IntervalLoad, MissingReplica,
            Outcome, PartitionChange, PodLoad, PodReadiness, PodState, Severity, Start, TopicExposure,
            TopicKinds, TouchedTopic, WhatIf, WhatIfChoices, largest_factor, what_if_rows,
        },
        cluster::{Broker, BrokerId},
        state::{ClusterState, PartitionState},
    };

    renamed! {
        Change<'a> = PartitionChange;
        EvenStep = IntervalLoad;
        Exposure = TopicExposure;
        Extremes = Extent;
        FactorRow = FactorFit;
        FetchStart = Start;
        MissingLog<'a> = MissingReplica;
        PodRow = PodReadiness;
        RoomLoad = PodLoad;
        Summary = DiffSummary;
        TopicReach = TouchedTopic;
    }

    macro_rules! variant_names {
        ($($owner:ty { $($variant:ident = $name:literal),* })*) => {$(
            impl $owner {
                /// Returns the name that JSON uses for this variant.
                #[deprecated = "serialize the value instead"]
                #[must_use]
                pub const fn name(self) -> &'static str {
                    match self {
                        $(Self::$variant => $name,)*
                    }
                }
            }
        )*};
    }

    variant_names! {
        ChangeKind { Reordered = "reordered", Directories = "directories", Moved = "moved", Added = "added", Removed = "removed" }
        Outcome { Confined = "confined", Fails = "fails", Spills = "spills" }
        PodState { Now = "now", AllFenced = "allFenced", AllShuttingDown = "allShuttingDown" }
        Severity { Info = "info", Warning = "warning", Error = "error" }
    }

    /// Returns the brokers that are registered or hold a replica.
    #[deprecated = "use `BrokerIndex::new`"]
    #[must_use]
    pub fn hosts(brokers: &[Broker], state: &ClusterState) -> BrokerIndex {
        let partitions = state.topics.iter().flat_map(|topic| &topic.partitions);
        let holders = partitions.flat_map(|partition| partition.replicas.iter().copied());
        BrokerIndex::new(brokers.iter().map(|broker| broker.id).chain(holders))
    }

    /// Returns the condition of a partition.
    #[deprecated = "use `Condition::of`"]
    pub fn partition_conditions(
        now: &PartitionState,
        min_isr: u32,
        is_up: &dyn Fn(BrokerId) -> bool,
    ) -> Condition {
        Condition::of(now, min_isr, is_up)
    }

    /// Returns the load for each combination of canary interval and pod size.
    #[deprecated = "use the `what_if` option of `api::blast_radius` or `api::preflight`"]
    #[must_use]
    pub fn what_if(
        state: &ClusterState,
        brokers: u64,
        intervals: Option<&[u64]>,
        pod_sizes: Option<&[u64]>,
    ) -> Vec<WhatIf> {
        let mut kinds = TopicKinds::default();
        for topic in &state.topics {
            kinds.add(topic.partitions.len() as u64, largest_factor(topic) as u64);
        }
        let choices =
            WhatIfChoices { intervals: intervals.map(Vec::from), pod_sizes: pod_sizes.map(Vec::from) };
        what_if_rows(&kinds, brokers, &choices)
    }
}

pub(crate) mod formats {
    use alloc::{collections::BTreeMap, string::String};

    use crate::{cluster::BrokerId, formats::BrokerSetEntry};

    renamed! {
        BrokerSet = BrokerSetEntry;
        NameMap = BTreeMap<BrokerId, Option<String>>;
    }
}
