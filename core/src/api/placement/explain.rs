//! Reads an explain request.

use alloc::vec::Vec;

use super::existing::{PlaceOptions, warnings_in};
use crate::{
    api::{
        model::cluster::ClusterModel,
        request::{
            declared::{Declared, Signature, fields},
            parts,
        },
    },
    error::{Error, ErrorCode},
    limits::MAX_SEEDS,
    planning::explain::{
        result::Explanation,
        run::{ExplainRequest, explain},
    },
    value::{Note, Top, Value},
};

const RESONANCE: &[Declared] = fields! {
    /// `seeds` is the number of seeds to sample for the leader distribution, or 0 for none. Defaults to 100.
    resonance: "resonance",
};

/// It has the options of `place` without the third, `bestOf`.
pub(crate) const SIGNATURE: Signature = Signature {
    what: "an explain request",
    groups: &[
        parts::BROKER_OBJECTS,
        PlaceOptions::FIELDS.split_at(2).0,
        PlaceOptions::FIELDS.split_at(3).1,
        parts::RULES,
        parts::RACK_AWARE,
        RESONANCE,
        parts::CURRENT,
    ],
    required: &["brokers", "topics"],
};

impl ClusterModel<'_> {
    /// Places topics as [`place`](Self::place) does with one seed, and explains each replica.
    ///
    /// # Errors
    /// Returns the errors of [`place`](Self::place) and [`explain`](explain()).
    pub fn explain(&self, options: &PlaceOptions) -> Result<Explanation, Error> {
        let (request, notes) = self.fitted(self.place_request(options.clone())?)?;
        explained(&ExplainRequest::new(request), notes)
    }

    pub(crate) fn explain_value(&self, request: &Value) -> Result<Explanation, Error> {
        let (place, notes) = self.read_placement(&SIGNATURE, request)?;
        explained(&ExplainRequest::new(place).with_resonance_of(request)?, notes)
    }
}

fn explained(request: &ExplainRequest, notes: Vec<Note>) -> Result<Explanation, Error> {
    let mut explanation = explain(request)?;
    explanation.warnings.splice(..0, warnings_in(&notes));
    Ok(Explanation { notes, ..explanation })
}

impl ExplainRequest {
    /// Reads a request from plain data: the fields of [`PlaceRequest`](crate::api::PlaceRequest), and optionally
    /// `resonance: {seeds}`.
    ///
    /// # Errors
    /// Returns the errors of [`PlaceRequest::from_input`](crate::api::PlaceRequest::from_input).
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        Self::new(ClusterModel::default().read_placement(&SIGNATURE, request)?.0).with_resonance_of(request)
    }

    fn with_resonance_of(mut self, request: &Value) -> Result<Self, Error> {
        let top = Top::new("", request);
        if let Some(resonance) = top.field().open_object(SIGNATURE.what)?.get("resonance")?
            && let Some(count) = resonance.object("a resonance object", &["seeds"])?.get("seeds")?
        {
            self.seeds =
                u32::try_from(count.integer(0, MAX_SEEDS.into(), ErrorCode::InvalidRequest)?).unwrap_or(0);
        }
        Ok(self)
    }
}
