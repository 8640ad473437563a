//! The stored form of a placement, which Python's pickles hold.
//!
//! The JSON of a result is for reading, and leaves out what it derives from. This form has every field, so a placement
//! opens unchanged whatever the placers do later. A field that is added needs `#[serde(default)]`, and any other change a
//! new version. `tests/compat/placements-*.pickle` are the fixtures.

use alloc::{
    string::{String, ToString as _},
    vec::Vec,
};
use core::fmt::Display;
use serde::{Deserialize, Serialize, de::DeserializeOwned};

use super::{
    report::{Balance, Check, ExistingTopic, PlacementCheck, TopicDifference},
    request::Algorithm,
    result::Placement,
    topic::{TopicAnswer, TopicPlacement},
};
use crate::{
    analysis::{BrokerDisk, BrokerLoad, Finding, FindingCode, NotChecked, Severity},
    cluster::{Broker, BrokerId, Cluster, Rack},
    error::{Body, Error, ErrorCode, refused},
    placement::{Assignment, EligibleSet, IsolationRules, PlacementSpec, Spread},
    spelling::Sentence,
    value::Decimal,
};

impl Placement {
    /// The version of the form that [`to_stored`](Self::to_stored) writes.
    #[doc(hidden)]
    pub const STORED_VERSION: u32 = 2;

    /// Returns the whole placement as text.
    #[doc(hidden)]
    pub fn to_stored(&self) -> Result<String, Error> {
        let form = PlacementForm { check: Some(self.check().store()), ..self.store() };
        serde_json::to_string(&form).map_err(Error::internal)
    }

    /// Reads the result of [`to_stored`](Self::to_stored).
    #[doc(hidden)]
    pub fn from_stored(version: u32, text: &str) -> Result<Self, Error> {
        let invalid = |what: &dyn Display| refused("placement", ErrorCode::ParseError, what, &version);
        if !(1..=Self::STORED_VERSION).contains(&version) {
            return Err(invalid(&format_args!(
                "expected version 1 to {}, got {version}",
                Self::STORED_VERSION
            )));
        }
        let form = serde_json::from_str(text).map_err(|cause| invalid(&cause))?;
        Self::restore(form).ok_or_else(|| invalid(&"it is damaged, or a newer release has stored it"))
    }

    /// Returns a placement with only what the topic at this index refers to.
    #[doc(hidden)]
    #[must_use]
    pub fn only_topic(&self, index: usize) -> Self {
        Self {
            eligible: self.eligible.clone(),
            isolated_pods: self.isolated_pods.clone(),
            brokers: self.brokers.clone(),
            topics: self.topics.get(index).cloned().into_iter().collect(),
            warnings: Vec::new(),
            notes: Vec::new(),
            balance: None,
            existing: None,
            cluster_id: None,
            check: Check::Done(PlacementCheck::default()),
            ..*self
        }
    }
}

/// A type with a stored form. The `Serialize` of the public types writes results, and so cannot be used.
trait Store: Sized {
    type Form: Serialize + DeserializeOwned;

    fn store(&self) -> Self::Form;

    /// Returns `None` if the form is not that of any value.
    fn restore(form: Self::Form) -> Option<Self>;
}

/// Implements [`Store`] from the conversions to a form and back.
macro_rules! converted {
    ($($(for<$($T:ident),+>)? [$Type:ty] as $Form:ty: |$value:pat_param| $store:expr, |$form:pat_param| $restore:expr;)+) => {$(
        impl$(<$($T: Store),+>)? Store for $Type {
            type Form = $Form;

            fn store(&self) -> $Form {
                let $value = self;
                $store
            }

            fn restore($form: $Form) -> Option<Self> {
                $restore
            }
        }
    )+};
}

/// Stores structs field by field. A new field does not compile until it is listed.
macro_rules! structs {
    ($($Type:ident as $Form:ident { $($(#[$meta:meta])* $field:ident: $Field:ty),+ $(,)? })+) => {$(
        #[derive(Serialize, Deserialize)]
        struct $Form {
            $($(#[$meta])* $field: <$Field as Store>::Form,)+
        }

        converted! {
            [$Type] as $Form:
                |value| $Form { $($field: value.$field.store(),)+ },
                |form| Some(Self { $($field: Store::restore(form.$field)?,)+ });
        }
    )+};
}

/// Stores values as they are.
macro_rules! plain {
    ($($Type:ty),+) => {
        converted! { $([$Type] as Self: |value| value.clone(), |form| Some(form);)+ }
    };
}

/// Stores the variants of enums by name.
macro_rules! named {
    ($($Type:ty: $all:expr,)+) => {
        converted! {
            $([$Type] as String: |value| value.name().into(), |name| $all.iter().copied().find(|it| it.name() == name);)+
        }
    };
}

plain!(bool, i16, i32, i64, u32, u64, usize, String);

named! {
    Algorithm: Algorithm::NAMES.map(|(_, algorithm)| algorithm),
    Spread: Spread::NAMES.map(|(_, spread)| spread),
    ErrorCode: ErrorCode::ALL,
    FindingCode: FindingCode::ALL,
}

structs! {
    Placement as PlacementForm {
        seed: Option<i64>, algorithm: Algorithm, spread: Spread, brokers: Cluster, eligible: Vec<EligibleSet>,
        isolated_pods: Vec<String>, topics: Vec<TopicAnswer>, warnings: Vec<Finding>, notes: Vec<Finding>,
        balance: Option<Balance>, existing: Option<Vec<ExistingTopic>>,
        #[serde(default)] cluster_id: Option<String>,
        #[serde(default)] allows_protected_growth: bool,
        #[serde(default)] max_disk_percent: Option<u32>,
        #[serde(default)] check: Check,
        #[serde(default)] shows_check: bool,
        #[serde(default)] allows_errors: bool,
    }
    PlacementCheck as CheckForm { findings: Vec<Finding>, not_checked: Vec<NotChecked> }
    Broker as BrokerForm {
        id: BrokerId, rack: Rack, pod: Option<String>, fenced: bool, in_controlled_shutdown: bool, cordoned: bool,
    }
    EligibleSet as SetForm { pod: Option<String>, brokers: Vec<BrokerId> }
    TopicAnswer as AnswerForm { name: String, outcome: Result<TopicPlacement, Error> }
    TopicPlacement as TopicForm {
        replication_factor: i16, assignment: Assignment, specs: Vec<PlacementSpec>, confined: Vec<u32>,
        confined_of_all: Option<Vec<u32>>, configs: Vec<(String, String)>, partition_bytes: Option<u64>,
        existing_replicas: Vec<Vec<BrokerId>>,
        #[serde(default)] manual: bool,
    }
    PlacementSpec as SpecForm { start: u32, count: u32, set: usize }
    Body as ErrorForm {
        code: ErrorCode, message: Sentence, field: Option<Sentence>, value: Option<String>, topic: Option<String>,
        needs: Option<&'static str>, pods: Vec<String>, numbers: Vec<(&'static str, i64)>,
    }
    Balance as BalanceForm { before: Vec<BrokerLoad>, after: Vec<BrokerLoad>, disks: Vec<BrokerDisk> }
    BrokerLoad as LoadForm {
        broker: BrokerId, rack: Option<String>, pod: Option<String>, preferred_leaders: u64,
        current_leaders: Option<u64>, replicas: u64,
    }
    BrokerDisk as DiskForm {
        broker: BrokerId, bytes_before: Decimal, bytes_after: Option<Decimal>, capacity: Option<Decimal>,
        percent_before: Option<String>, percent_peak: Option<String>, percent_after: Option<String>,
    }
    ExistingTopic as ExistingForm { name: String, differences: Vec<TopicDifference> }
    TopicDifference as DifferenceForm { name: String, current: String, desired: String }
}

/// The names of the numbers in the error of a topic.
const NUMBER_NAMES: [&str; 8] = [
    "broker",
    "brokers",
    "limit",
    "partition",
    "partitions",
    "replicationFactor",
    "startPartition",
    "unfenced",
];

converted! {
    for<T> [Vec<T>] as Vec<T::Form>:
        |items| items.iter().map(T::store).collect(),
        |forms| forms.into_iter().map(T::restore).collect();
    for<T> [Option<T>] as Option<T::Form>:
        |value| value.as_ref().map(T::store),
        |form| form.map_or(Some(None), |form| T::restore(form).map(Some));
    for<T, E> [Result<T, E>] as Result<T::Form, E::Form>:
        |outcome| outcome.as_ref().map(T::store).map_err(E::store),
        |form| form.map_or_else(|error| E::restore(error).map(Err), |value| T::restore(value).map(Ok));
    for<K, V> [(K, V)] as (K::Form, V::Form):
        |(key, value)| (key.store(), value.store()),
        |(key, value)| K::restore(key).zip(V::restore(value));
    [&'static str] as String: |name| (*name).into(), |name| NUMBER_NAMES.into_iter().find(|it| *it == name);
    // `to_stored` adds the check. A form without one is checked against its brokers alone.
    [Check] as Option<CheckForm>: |_| None, |form| match form {
        Some(form) => PlacementCheck::restore(form).map(Self::Done),
        None => Some(Self::Deferred { rules: IsolationRules::default(), rack_aware: false, findings: Vec::new() }),
    };
    [NotChecked] as usize: |check| Self::OF_PLACEMENTS.iter().position(|it| it == check).unwrap_or(usize::MAX),
        |index| Self::OF_PLACEMENTS.get(index).copied();
    [Severity] as u8: |severity| *severity as u8,
        |rank| [Self::Info, Self::Warning, Self::Error].into_iter().find(|it| *it as u8 == rank);
    [Sentence] as String: |sentence| sentence.to_string(), |text| Some(Self::new(text));
    [Decimal] as String: |number| number.to_string(), |text| text.parse::<i128>().ok().map(Self::from);
    [Error] as ErrorForm: |error| error.0.store(), |form| Some(Self(Body::restore(form)?.into()));
    [Cluster] as Vec<BrokerForm>:
        |cluster| cluster.brokers().iter().map(Broker::store).collect(),
        |brokers| Self::new(Vec::restore(brokers)?).ok();
    [Rack] as RackForm:
        |rack| RackForm { is_known: *rack != Self::Unknown, name: rack.name().map(Into::into) },
        |form| Some(if form.is_known { form.name.map_or(Self::None, Self::Named) } else { Self::Unknown });
}

/// In version 1, warnings and notes have no severity, and the code of a warning may be in `kind`.
#[derive(Serialize, Deserialize)]
struct FindingForm {
    code: String,
    #[serde(skip_serializing)]
    kind: Option<String>,
    severity: Option<u8>,
    message: String,
    topic: Option<String>,
    partition: Option<i32>,
    #[serde(default)]
    brokers: Vec<BrokerId>,
    cause: Option<String>,
    pod: Option<String>,
    #[serde(default)]
    topics: Vec<String>,
}

impl Store for Finding {
    type Form = FindingForm;

    fn store(&self) -> FindingForm {
        let Self { code, severity, message, topic, partition, brokers, cause, pod, topics } = self.clone();
        let (code, severity, cause) = (code.store(), Some(severity.store()), cause.store());
        FindingForm { code, kind: None, severity, message, topic, partition, brokers, cause, pod, topics }
    }

    fn restore(form: FindingForm) -> Option<Self> {
        let FindingForm { code, kind, severity, message, topic, partition, brokers, cause, pod, topics } =
            form;
        let implied = if kind.is_some() { Severity::Warning } else { Severity::Info };
        let severity = severity.map_or(Some(implied), Severity::restore)?;
        let (code, cause) = (Store::restore(kind.unwrap_or(code))?, Store::restore(cause)?);
        Some(Self { code, severity, message, topic, partition, brokers, cause, pod, topics })
    }
}

#[derive(Serialize, Deserialize)]
struct RackForm {
    is_known: bool,
    name: Option<String>,
}

#[derive(Serialize, Deserialize)]
struct AssignmentForm {
    start: u32,
    factor: usize,
    replicas: Vec<BrokerId>,
}

impl Store for Assignment {
    type Form = AssignmentForm;

    fn store(&self) -> AssignmentForm {
        AssignmentForm {
            start: self.start(),
            factor: self.replication_factor(),
            replicas: self.flat().into(),
        }
    }

    fn restore(AssignmentForm { start, factor, replicas }: AssignmentForm) -> Option<Self> {
        let rows = replicas.chunks_exact(factor.max(1));
        let count = rows.len().try_into().ok()?;
        let mut assignment = Self::zeroed(start, count, factor.try_into().ok()?);
        for (row, stored) in assignment.rows_mut(start, count).zip(rows) {
            row.copy_from_slice(stored);
        }
        (assignment.flat().len() == replicas.len()).then_some(assignment)
    }
}
