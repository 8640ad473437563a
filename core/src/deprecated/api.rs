//! Former names of `api`.

use alloc::{string::String, vec, vec::Vec};
use core::slice;

use crate::{
    api::{FlatPlacement, Generated, Metadata, PlaceRequest, Placement, Reply, call, place},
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

impl crate::api::ClusterModel<'_> {
    /// Returns a small cluster on which Kafka's placer gives these topics the same replicas.
    #[must_use]
    pub fn for_placing<'n>(
        &self,
        names: impl IntoIterator<Item = &'n str>,
    ) -> crate::api::ClusterModel<'static> {
        let topics = names.into_iter().filter_map(|name| self.topic(name).cloned()).collect();
        self.for_topics(crate::state::ClusterState { topics })
    }
}
