//! Reads an explain request.

use super::{
    place_options::{EXPLAIN, PlaceOptions},
    placers::Placers,
    prepared::{Asked, Prepared},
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
        let (request, fitted) = self.prepare_explain(options)?;
        explained(&request, fitted)
    }

    pub(crate) fn explain_value(&self, request: &Value) -> Result<Explanation, Error> {
        let (request, fitted) = self.read_explain(request)?;
        explained(&request, fitted)
    }

    fn read_explain(&self, request: &Value) -> Result<(ExplainRequest, Fitted), Error> {
        let (explain, fitted) = match self.read_placement(&EXPLAIN, request, Placers::CURRENT)? {
            Asked::Plain(request) => (ExplainRequest::new(request), Fitted::default()),
            Asked::OnCluster(asked) => asked.0.prepare_explain(&asked.1)?,
        };
        Ok((explain.with_resonance_of(request)?, fitted))
    }

    fn prepare_explain(&self, options: &PlaceOptions) -> Result<(ExplainRequest, Fitted), Error> {
        let Prepared { request, mut fitted, manual, .. } =
            self.prepare(options)?.for_kafka(options, "explain")?;
        if !manual.is_empty() {
            // Only the check of a placement finds the harm in a topic's own lists.
            fitted.findings =
                self.place(&PlaceOptions { best_of: None, ..options.clone() })?.findings().to_vec();
        }
        Ok((ExplainRequest { manual, ..ExplainRequest::new(request) }, fitted))
    }
}

fn explained(request: &ExplainRequest, fitted: Fitted) -> Result<Explanation, Error> {
    let mut explanation = explain(request)?;
    if !request.manual.is_empty() {
        // Those of the checked placement include the placer's.
        explanation.findings.clear();
    }
    explanation.findings.splice(..0, fitted.findings);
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
