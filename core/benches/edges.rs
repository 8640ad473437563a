//! What a call costs besides its work: its request read, its answer written.
//!
//! A request with 1,000 brokers is to be read in far less than a millisecond; the answer of 1,000,000 partitions is
//! written as JSON text in one pass over the flat replicas.

use criterion::{Criterion, criterion_group, criterion_main};
use podstripe::{
    api::{PlaceRequest, place},
    value::Value,
};
use std::{fmt::Write as _, hint::black_box};

const BROKERS: usize = 1_000;

/// A request as a caller's JSON text.
fn text(partitions: usize) -> String {
    let mut text = String::from(r#"{"brokers":["#);
    for id in 0..BROKERS {
        let comma = if id > 0 { "," } else { "" };
        let pod = if id / 10 % 10 == 0 { "canary" } else { "stable" };
        let _ = write!(
            text,
            r#"{comma}{{"id":{id},"rack":"rack-{}","pod":"{pod}","fenced":false,"inControlledShutdown":false}}"#,
            id % 10
        );
    }
    let _ = write!(
        text,
        r#"],"topics":[{{"name":"t","partitions":{partitions},"replicationFactor":3}}],"canary":{{"pod":"canary","interval":10}},"seed":"1"}}"#
    );
    text
}

fn request(criterion: &mut Criterion) {
    let text = text(1_000_000);
    let value = Value::from_json("request", &text).expect("it is JSON");
    criterion.bench_function("request of 1,000 brokers from JSON text", |bencher| {
        bencher.iter(|| PlaceRequest::from_json(black_box(&text)).expect("it can be read"));
    });
    criterion.bench_function("request of 1,000 brokers from values", |bencher| {
        bencher.iter(|| PlaceRequest::from_value(black_box(&value)).expect("it can be read"));
    });
}

fn answer(criterion: &mut Criterion) {
    let answer =
        place(&PlaceRequest::from_json(&text(1_000_000)).expect("it can be read")).expect("it is placed");
    let mut group = criterion.benchmark_group("answer of 1,000,000 partitions");
    group.sample_size(20);
    group.bench_function("as JSON", |bencher| bencher.iter(|| black_box(&answer).to_json()));
    group.bench_function("as a plan", |bencher| bencher.iter(|| black_box(&answer).to_reassignment_json()));
    group.finish();
}

criterion_group!(benches, request, answer);
criterion_main!(benches);
