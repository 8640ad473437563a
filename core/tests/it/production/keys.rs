use podstripe::{
    client::{PartitionSet, Partitioner, Traffic},
    placement::CanarySpec,
};
use serde_json::json;

use super::call;

#[test]
fn preserving_moves_only_the_keys_of_canary_partitions_and_spreads_them_evenly() {
    let keys: Vec<String> = (0..50_000).map(|number| format!("order-{number}")).collect();
    for hash in ["murmur2", "crc32", "murmur2-unsigned"] {
        let result = call(
            "partitionFor",
            json!({"partitions": 20, "canary": {"interval": 10}, "keys": keys, "hash": hash, "preserveKeys": true}),
        );
        let mut received = [0; 20];
        for at in 0..keys.len() {
            let [own, stock] = ["partitions", "withoutRule"]
                .map(|name| usize::try_from(result[name][at].as_u64().unwrap()).unwrap());
            assert_eq!(own != stock, stock % 10 == 9);
            received[own] += usize::from(own != stock);
        }
        assert!(received.iter().sum::<usize>() * 100 <= keys.len() * 11);
        for (partition, count) in received.iter().enumerate() {
            assert!(
                if partition % 10 == 9 { *count == 0 } else { (210..350).contains(count) },
                "{hash}: {received:?}"
            );
        }
        assert_eq!(result["moved"]["percent"], "10");
    }
}

#[test]
fn preserved_canary_traffic_stays_on_canary_partitions() {
    let set = PartitionSet::new(25, &CanarySpec { interval: 10, ..CanarySpec::default() }, Traffic::Canary);
    let partitioner = Partitioner::new(set, 1, true);
    assert!((0..1000_u32).all(|key| [9, 19].contains(&partitioner.for_key(&key.to_be_bytes()))));
}

#[test]
fn the_hash_and_the_cost_of_the_earlier_mapping() {
    let crc32 = call("partitionFor", json!({"partitions": 15, "keys": ["TT0124"], "hash": "crc32"}));
    assert_eq!(crc32["withoutRule"], json!([9]));
    let earlier = call("partitionFor", json!({"partitions": 20, "canary": {"interval": 10}, "keys": []}));
    assert_eq!(earlier["moved"]["percent"], "95");
}
