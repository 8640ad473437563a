//! Reads an explain request.

use crate::{
    api::{
        PlaceRequest,
        request::{object::requested, place::brokers_of_any_kind},
    },
    error::{Error, ErrorCode},
    limits::MAX_SEEDS,
    planning::explain::run::ExplainRequest,
    value::Value,
};

impl ExplainRequest {
    /// Reads a request from plain data: the fields of [`PlaceRequest`], and optionally `resonance: {seeds}`.
    ///
    /// # Errors
    /// Returns the errors of [`PlaceRequest::from_value`].
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        requested(request, "an explain request", &[&PlaceRequest::known(&["resonance"])], |object| {
            let mut request = Self::new(PlaceRequest::from_object(&object, brokers_of_any_kind)?);
            if let Some(resonance) = object.get("resonance")?
                && let Some(count) = resonance.object("a resonance object", &["seeds"])?.get("seeds")?
            {
                let seeds = count.integer(0, MAX_SEEDS.into(), ErrorCode::InvalidRequest)?;
                request.seeds = u32::try_from(seeds).unwrap_or(0);
            }
            Ok(request)
        })
    }
}
