use podstripe::api::{BrokersRequest, PlaceRequest, TopicRequest, place, read_brokers};

fn main() -> Result<(), podstripe::Error> {
    let text = std::fs::read_to_string(std::env::args().nth(1).unwrap()).unwrap();
    let brokers = read_brokers(&BrokersRequest::new(&text))?.brokers;
    let placed = place(&PlaceRequest::new(brokers, vec![TopicRequest::new("orders", 4, 3)], 42))?;
    println!("{}", placed.to_replica_assignment(None)?);
    Ok(())
}
