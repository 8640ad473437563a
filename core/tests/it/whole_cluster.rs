//! The typed methods that place topics on a cluster, and keep its rule.

use podstripe::{
    analysis::FindingCode,
    api::{
        ClusterModel, Partitions, PlaceRequest, TopicRequest,
        options::{AuditOptions, PlaceOptions, PlanOptions, RecommendOptions, ValidateOptions},
        place,
    },
    value::{ToJson as _, Value},
};

const SNAPSHOT: &str = include_str!("../../../examples/data/kafka-4.4/snapshot.json");

fn adopted() -> ClusterModel<'static> {
    let stock = ClusterModel::load([SNAPSHOT]).unwrap();
    let found = stock.recommend(&RecommendOptions::default().max_exposure_percent(50)).unwrap();
    stock.adopt(&found.choices[0]).unwrap()
}

#[test]
fn a_cluster_places_as_the_function_does() {
    let (cluster, topics) = (adopted(), vec![TopicRequest::new("new", 20, 3)]);
    let options = PlaceOptions::default().topics(topics.clone()).seed(7);
    let placed = cluster.place(&options).unwrap();
    let request = PlaceRequest {
        rules: cluster.rules().to_vec(),
        ..PlaceRequest::new(cluster.brokers().to_vec(), topics, 7)
    };
    assert_eq!(placed, place(&request).unwrap());
    assert_eq!(placed.isolated_pods, ["canary"]);
    assert_eq!(cluster.explain(&options).unwrap().topics.len(), 1);
    let errors = |creates| {
        cluster
            .validate(&placed.to_plan(), &ValidateOptions::default().creates(creates))
            .unwrap()
            .counts
            .error
    };
    assert_eq!((errors(true), errors(false)), (0, 20));
}

#[test]
fn added_partitions_follow_the_existing_ones() {
    let cluster = adopted();
    let grown =
        cluster.add_partitions("orders", Partitions::Total(9), &PlaceOptions::default().seed(1)).unwrap();
    assert_eq!(grown.rows().iter().map(|row| row.partition).collect::<Vec<_>>(), [6, 7, 8]);
    assert_eq!(cluster.after(&grown.to_plan()).unwrap().topic("orders").unwrap().partitions.len(), 9);
}

#[test]
fn a_snapshot_keeps_the_rule() {
    let cluster = adopted();
    let audit = |model: &ClusterModel<'_>| model.audit(&AuditOptions::default()).unwrap();
    assert!(audit(&cluster).isolation.violations > 0);
    for text in [cluster.to_json(false), cluster.to_exact_json()] {
        assert_eq!(audit(&ClusterModel::load([text.as_str()]).unwrap()).to_json(), audit(&cluster).to_json());
        let request = format!(r#"{{"brokers": {}, "topics": [], "seed": 1}}"#, text.to_json());
        let request = PlaceRequest::from_input(&Value::from_json("request", &request).unwrap()).unwrap();
        assert_eq!(request.rules, cluster.rules());
    }
}

#[test]
fn clusters_differ_in_their_assignments_and_rules() {
    let (stock, cluster) = (ClusterModel::load([SNAPSHOT]).unwrap(), adopted());
    let planned = cluster.isolate(&PlanOptions::default()).unwrap();
    let found = stock.diff(&cluster.after(&planned.plan).unwrap()).unwrap();
    assert_eq!(found.partitions.len(), planned.moves.len());
    assert!(found.notes.iter().any(|note| note.code == FindingCode::RulesDiffer));
}
