//! A placement whose long lists travel beside its data: for millions of partitions.

use alloc::{string::String, vec::Vec};
use serde::{Serialize, Serializer};

use crate::{
    api::{PlaceRequest, Placement, place},
    error::Error,
    placement::PlacementSpec,
    planning::place::json::{Lists, PlacementData},
    value::{ToJson as _, Value},
};

/// A placement split into a serializable summary and two flat lists per topic.
///
/// It serializes like [`Placement`], but without `load` and with null for each topic's `replicas` and `specs`. A
/// binding converts the summary to objects, then inserts the lists from [`into_topics`](Self::into_topics).
///
/// ```
/// use podstripe::{api::place_flat, value::{ToJson, Value}};
///
/// let request = r#"{"brokers": [{"id": 1, "rack": null}], "topics": [{"name": "t", "partitions": 2,
///                   "replicationFactor": 1}], "seed": "1"}"#;
/// let placed = place_flat(&Value::from_json("request", request)?)?;
/// assert!(placed.to_json().contains(r#""replicas":null,"specs":null"#));
/// let topics = placed.into_topics();
/// assert_eq!((topics[0].place, &topics[0].replicas[..], &topics[0].specs[..]), (0, &[1, 1][..], &[0, 2, 0][..]));
/// # Ok::<(), podstripe::Error>(())
/// ```
#[derive(Clone, Debug)]
pub struct FlatPlacement(pub(crate) Placement);

/// The flat lists of a placed topic.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct FlatTopic {
    /// The topic's index in the placement's `topics`. Failed topics have no lists.
    pub place: usize,
    /// The replicas, row by row: `replicationFactor` of them for each partition, the preferred leader first.
    pub replicas: Vec<i32>,
    /// Three integers per spec: the first partition, the partition count, and an index into the placement's `eligible`.
    /// JavaScript receives them as one list of 32-bit integers.
    pub specs: Vec<i32>,
}

/// Reads a request from plain data and places its topics.
///
/// # Errors
/// Returns the errors of [`PlaceRequest::from_value`] and [`place`](place()).
pub fn place_flat(request: &Value) -> Result<FlatPlacement, Error> {
    place(&PlaceRequest::from_value(request)?).map(FlatPlacement)
}

impl FlatPlacement {
    /// Like [`Placement::to_subset_json`].
    #[doc(hidden)]
    #[must_use]
    pub fn to_subset_json(&self) -> String {
        PlacementData::<false>::new(&self.0, Lists::Beside).to_json()
    }

    /// Returns the lists of the placed topics, in request order. Only the specs are copied.
    #[must_use]
    pub fn into_topics(self) -> Vec<FlatTopic> {
        let topics = self.0.topics.into_iter().enumerate();
        topics
            .filter_map(|(place, topic)| {
                let placed = topic.outcome.ok()?;
                let specs = placed.specs.iter().map(row).collect::<Vec<_>>().into_flattened();
                Some(FlatTopic { place, replicas: placed.assignment.into_flat(), specs })
            })
            .collect()
    }
}

fn row(spec: &PlacementSpec) -> [i32; 3] {
    // Ids of partitions have 31 bits, and there are at most as many sets as rules, and one.
    let number = |number: u32| i32::try_from(number).unwrap_or(i32::MAX);
    [number(spec.start), number(spec.count), i32::try_from(spec.set).unwrap_or(i32::MAX)]
}

impl Serialize for FlatPlacement {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        PlacementData::<true>::new(&self.0, Lists::Beside).serialize(serializer)
    }
}
