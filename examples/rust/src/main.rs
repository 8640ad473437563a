//! KIP-1095's example: six brokers in two pods, every tenth partition a canary.

use podstripe::{
    Error,
    api::{ClusterModel, TopicRequest, options::PlaceOptions},
    cluster::Broker,
    placement::CanarySpec,
};

fn main() -> Result<(), Error> {
    let cluster = ClusterModel::from_brokers((1..=6).map(Broker::new))?
        .with_pod("stable", [1, 2, 3])?
        .with_pod("canary", [4, 5, 6])?
        .with_rack_aware(false)
        .with_canary(CanarySpec { pod: "canary".into(), interval: 10 })?;
    let placed =
        cluster.place(&PlaceOptions::default().topics([TopicRequest::new("orders", 20, 3)]).seed(42))?;

    for (name, topic) in placed.placed() {
        for exposure in placed.exposure(topic) {
            let share = exposure.confined;
            println!(
                "{name}: {} of {} partitions ({}%) confined to pod {}",
                share.part,
                share.whole,
                share.percent(),
                exposure.pod
            );
        }
        for (partition, replicas) in
            topic.assignment.partitions().filter(|(partition, _)| partition % 10 == 9)
        {
            println!("{name}-{partition}: {replicas:?}");
        }
    }
    println!("{}", placed.to_replica_assignment(Some("orders"))?);
    Ok(())
}
