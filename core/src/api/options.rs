//! The options of the methods of [`ClusterModel`](super::ClusterModel). Start with `default()`, and chain the setters.

pub use super::{
    audit::{current::AuditOptions, preflight::PreflightOptions},
    blast_radius::{
        can_restart::CanRestartOptions, compare::CompareOptions, request::BlastRadiusOptions,
        rollout::RolloutOptions,
    },
    impact::report::ImpactOptions,
    model::new_brokers::NewBrokers,
    placement::{generate::GenerateOptions, place_options::PlaceOptions},
    plan_checks::validate::ValidateOptions,
    reassign::{batches::BatchesOptions, planners::PlanOptions},
    recommend::RecommendOptions,
    strays::StraysOptions,
};
