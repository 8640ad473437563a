//! Defines the options of a report once: the Rust struct, its reader, and the declaration for the bindings.

use alloc::{string::String, vec::Vec};
use core::num::NonZeroU64;

use super::cluster::ClusterModel;
use crate::{
    analysis::WhatIfChoices,
    api::request::{
        broker_set::Failing,
        declared::Signature,
        inputs::{details_of_input, half_beside, ids_from_input, plan_from_input, positive},
        what_if::what_if_from,
    },
    cluster::BrokerId,
    error::{Error, ErrorCode},
    findings::Finding,
    formats::{Half, names_from},
    state::{ClusterState, PlacementDetails, Plan},
    value::{Field, Object, Value},
};

/// A request whose cluster has been read.
pub(crate) struct Reading<'r> {
    pub(crate) object: Object<'r>,
    pub(crate) model: &'r ClusterModel<'r>,
    pub(crate) notes: Vec<Finding>,
}

impl Reading<'_> {
    /// Returns which half of the output of `--generate` is the plan.
    pub(crate) fn half(&self) -> Result<Option<Half>, Error> {
        half_beside(&self.object, "plan", &|| self.model.topics().map(ClusterState::rows).unwrap_or_default())
    }
}

/// Arguments of a report that are read from a request.
pub(crate) trait Options: Sized {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error>;
}

impl Options for () {
    fn read(_: &mut Reading<'_>) -> Result<Self, Error> {
        Ok(())
    }
}

impl<A: Options, B: Options> Options for (A, B) {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        Ok((A::read(reading)?, B::read(reading)?))
    }
}

impl Options for Option<Plan> {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        let half = reading.half()?;
        reading.object.get("plan")?.map(|plan| plan_from_input(&plan, half, &mut reading.notes)).transpose()
    }
}

impl Options for Plan {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        Option::read(reading)?.ok_or_else(|| reading.object.missing("plan", "a plan"))
    }
}

impl Options for PlacementDetails {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        Ok(details_of_input(&reading.object.required("plan", "a plan")?)?.0)
    }
}

impl Options for Option<Failing> {
    fn read(reading: &mut Reading<'_>) -> Result<Self, Error> {
        Failing::from_object(&reading.object, &reading.model.cluster.cluster)
    }
}

impl ClusterModel<'_> {
    /// Returns this model with the facts that a request gives, and the request's other arguments.
    pub(crate) fn with_request<O: Options>(
        &self,
        signature: &Signature,
        request: &Value,
    ) -> Result<(ClusterModel<'_>, O), Error> {
        signature.open(request, |object| {
            let mut model = self.borrowed().with_arguments(&object)?;
            let mut reading = Reading { object, model: &model, notes: Vec::new() };
            let options = O::read(&mut reading)?;
            let mut notes = reading.notes;
            model.other_notes.append(&mut notes);
            Ok((model, options))
        })
    }
}

/// The type of an option.
pub(crate) struct Kind<T> {
    /// Its name in `tools/generate/requests.toml`.
    #[cfg_attr(not(feature = "schema"), expect(dead_code, reason = "only the generated types use it"))]
    pub(crate) name: &'static str,
    pub(crate) read: Reader<T>,
}

type Reader<T> = fn(&Field<'_>, &mut Reading<'_>) -> Result<T, Error>;

impl<T> Kind<T> {
    pub(crate) const fn new(name: &'static str, read: Reader<T>) -> Self {
        Self { name, read }
    }
}

pub(crate) const FLAG: Kind<bool> = Kind::new("flag", |field, _| field.flag());
/// An integer from 0.
pub(crate) const NATURAL: Kind<u32> = Kind::new("integer", |field, _| field.id().map(i32::unsigned_abs));
/// An integer from 1.
pub(crate) const COUNT: Kind<u32> =
    Kind::new("integer", |field, _| up_to(field, i32::MAX, ErrorCode::InvalidRequest));
pub(crate) const PERCENT: Kind<u32> =
    Kind::new("integer", |field, _| up_to(field, 100, ErrorCode::InvalidRequest));
pub(crate) const FACTOR: Kind<u32> =
    Kind::new("integer", |field, _| up_to(field, i16::MAX.into(), ErrorCode::InvalidReplicationFactor));
pub(crate) const BYTES: Kind<u64> =
    Kind::new("size", |field, _| positive(field, "bytes").map(NonZeroU64::get));
pub(crate) const RATE: Kind<NonZeroU64> = Kind::new("size", |field, _| positive(field, "bytes per second"));
pub(crate) const IDS: Kind<Vec<BrokerId>> = Kind::new("ids", |field, _| ids_from_input(field));
pub(crate) const NAMES: Kind<Vec<String>> = Kind::new("names", |field, _| names_from(field));
pub(crate) const WHAT_IF: Kind<Option<WhatIfChoices>> =
    Kind::new("whatIf", |_, reading| what_if_from(&reading.object, &reading.model.cluster.cluster));
pub(crate) const DISK_PERCENT: Kind<u32> = Kind::new("integer", |field, reading| {
    let percent = (PERCENT.read)(field, reading)?;
    if reading.model.details.disks.is_empty() {
        let what = format_args!(
            "no disk capacity is known, so the limit cannot be checked; use a snapshot or live cluster of Kafka 3.3 or later"
        );
        return Err(field.error(ErrorCode::InvalidRequest, what));
    }
    Ok(percent)
});

/// Reads an integer from 1 to `most`. One outside gets the code `outside`.
pub(crate) fn up_to(field: &Field<'_>, most: i32, outside: ErrorCode) -> Result<u32, Error> {
    Ok(u32::try_from(field.integer(1, most.into(), outside)?).unwrap_or(u32::MAX))
}

/// Defines a struct of options as `name: Type = KIND`, with a setter for each. An option that is missing has its default.
///
/// The fields after `and` are not read from requests, and get no setter.
macro_rules! options {
    ($(#[$meta:meta])* $vis:vis struct $Name:ident {
        $($(#[doc = $doc:literal])+ $field:ident: $Type:ty = $kind:expr,)+
    } $(and { $($(#[$other_doc:meta])* $other_vis:vis $other:ident: $Other:ty,)+ })?) => {
        $(#[$meta])*
        #[derive(Clone, Debug, Default)]
        #[non_exhaustive]
        $vis struct $Name {
            $($(#[doc = $doc])+ $vis $field: $Type,)+
            $($($(#[$other_doc])* $other_vis $other: $Other,)+)?
        }

        impl $Name {
            pub(crate) const FIELDS: &'static [$crate::api::request::declared::Declared] =
                $crate::api::request::declared::fields! { $($(#[doc = $doc])+ $field: $kind.name,)+ };

            $(
                #[doc = concat!("Sets [`", stringify!($field), "`](field@Self::", stringify!($field), ").")]
                #[must_use]
                $vis fn $field(mut self, $field: impl Into<$Type>) -> Self {
                    self.$field = $field.into();
                    self
                }
            )+
        }

        impl $crate::api::model::options::Options for $Name {
            fn read(reading: &mut $crate::api::model::options::Reading<'_>) -> Result<Self, $crate::error::Error> {
                let mut options = Self::default();
                $(if let Some(field) = reading.object.get($crate::api::request::declared::camel_case!($field))? {
                    options.$field = ($kind.read)(&field, reading)?.into();
                })+
                Ok(options)
            }
        }
    };
}

pub(crate) use options;
