//! Reads an explain request.

use super::{
    place_options::{EXPLAIN, PlaceOptions},
    prepared::Asked,
    wanted::Fitted,
};
use crate::{
    api::model::cluster::ClusterModel,
    error::{Error, ErrorCode},
    limits::MAX_SEEDS,
    planning::explain::{
        result::Explanation,
        run::{ExplainRequest, explain},
    },
    value::{Top, Value},
};

impl ClusterModel<'_> {
    /// Places topics as [`place`](Self::place) does with one seed, and explains each replica.
    ///
    /// # Errors
    /// Returns `INVALID_REQUEST` for `balance`, and the errors of [`place`](Self::place) and [`explain`](explain()).
    pub fn explain(&self, options: &PlaceOptions) -> Result<Explanation, Error> {
        let (request, fitted) = self.prepare(options)?.for_kafka(options, "explain")?;
        explained(&ExplainRequest::new(request), fitted)
    }

    pub(crate) fn explain_value(&self, request: &Value) -> Result<Explanation, Error> {
        let (request, fitted) = self.read_explain(request)?;
        explained(&request, fitted)
    }

    fn read_explain(&self, request: &Value) -> Result<(ExplainRequest, Fitted), Error> {
        let (place, fitted) = match self.read_placement(&EXPLAIN, request)? {
            Asked::Plain(request) => (request, Fitted::default()),
            Asked::OnCluster(asked) => asked.0.prepare(&asked.1)?.for_kafka(&asked.1, "explain")?,
        };
        Ok((ExplainRequest::new(place).with_resonance_of(request)?, fitted))
    }
}

fn explained(request: &ExplainRequest, fitted: Fitted) -> Result<Explanation, Error> {
    let mut explanation = explain(request)?;
    explanation.warnings.splice(..0, fitted.warnings);
    explanation.notes = fitted.notes;
    explanation.summarize();
    Ok(explanation)
}

impl ExplainRequest {
    /// Reads a request from plain data: the fields of [`PlaceRequest`](crate::api::PlaceRequest), and optionally
    /// `resonance: {seeds}`.
    ///
    /// # Errors
    /// Returns the errors of [`PlaceRequest::from_input`](crate::api::PlaceRequest::from_input).
    pub fn from_value(request: &Value) -> Result<Self, Error> {
        Ok(ClusterModel::default().read_explain(request)?.0)
    }

    fn with_resonance_of(mut self, request: &Value) -> Result<Self, Error> {
        let top = Top::new("", request);
        if let Some(resonance) = top.field().open_object(EXPLAIN.what)?.get("resonance")?
            && let Some(count) = resonance.object("a resonance object", &["seeds"])?.get("seeds")?
        {
            self.seeds =
                u32::try_from(count.integer(0, MAX_SEEDS.into(), ErrorCode::InvalidRequest)?).unwrap_or(0);
        }
        Ok(self)
    }
}
