//! The native worker of `tests/bench/placement.py`.

use crc::{CRC_32_ISO_HDLC, Crc};
use podstripe::api::{PlaceRequest, place};
use rustix::time::{ClockId, clock_gettime};
use std::{error::Error, hint::black_box, io::stdin, time::Duration};

fn cpu_time() -> Result<Duration, Box<dyn Error>> {
    Ok(clock_gettime(ClockId::ProcessCPUTime).try_into()?)
}

fn main() -> Result<(), Box<dyn Error>> {
    let mut kept = Vec::new();
    for line in stdin().lines() {
        let line = line?;
        let (mode, request) = line.split_once(' ').ok_or("expected a mode and a request")?;
        let request = PlaceRequest::from_json(request)?;
        let start = cpu_time()?;
        let placed = black_box(place(&request))?;
        let elapsed = cpu_time()?.saturating_sub(start);
        if mode == "crc" {
            let replicas = placed.topics[0].outcome.clone()?.assignment.into_flat();
            let bytes: Vec<u8> = replicas.into_iter().flat_map(i32::to_le_bytes).collect();
            println!("{}", Crc::<u32>::new(&CRC_32_ISO_HDLC).checksum(&bytes));
        } else {
            println!("{}", elapsed.as_secs_f64() * 1000.0);
        }
        if mode == "keep" {
            kept.push(placed);
        }
    }
    Ok(())
}
