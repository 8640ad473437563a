//! The core as plain WebAssembly, for hosts in any language: JSON text in, one call of `podstripe::api`, JSON text out.
//!
//! The module imports nothing. README.md has the contract that hosts keep; it is the one place where it is written down.
//!
//! # Memory
//! A text that crosses the border is owned by one side at a time: [`allocate`] hands memory to the host, [`call`] takes it
//! back and hands out the answer's, which [`free`] takes back.

mod allocator;
mod flat;

use podstripe::{
    Error,
    api::{self, Reply},
    value::{ToJson as _, Value},
};

/// Gives the host memory to write a request into: its address, or 0 if there is not so much.
#[unsafe(no_mangle)]
pub extern "C" fn allocate(length: usize) -> *mut u8 {
    let mut memory = Vec::new();
    if memory.try_reserve_exact(length).is_err() {
        return std::ptr::null_mut();
    }
    memory.resize(length, 0);
    lent(memory)
}

/// Takes back memory that the host has: an answer that it has read.
///
/// # Safety
/// The address and the length are of one text that this module gave, and that it has not taken back yet.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn free(address: *mut u8, length: usize) {
    // SAFETY: as the caller's.
    drop(unsafe { taken(address, length) });
}

/// Answers a request, and takes its memory back: the answer's address in the upper 32 bits, its length in the lower.
/// `random` is any number that the host has drawn, for a request that needs a seed and has none.
///
/// # Safety
/// As [`free`].
#[unsafe(no_mangle)]
pub unsafe extern "C" fn call(address: *mut u8, length: usize, random: u64) -> u64 {
    // SAFETY: as the caller's.
    let request = unsafe { taken(address, length) };
    returned(response(reply(request, random)).into_bytes())
}

/// Like [`call`] for a place request, but returns each topic's replicas and specs as 32-bit integers after the JSON.
///
/// # Safety
/// As [`free`].
#[unsafe(no_mangle)]
pub unsafe extern "C" fn place_flat(address: *mut u8, length: usize, random: u64) -> u64 {
    // SAFETY: as the caller's.
    let request = unsafe { taken(address, length) };
    let placed = read(request).and_then(|mut arguments| {
        if let Some(Value::Map(fields)) = arguments.first_mut() {
            add_seed(fields, random);
        }
        api::ClusterModel::default().place_flat(arguments.first().unwrap_or(&Value::Null))
    });
    returned(match placed {
        Ok(placed) => flat::encode(&response(Ok(placed.to_json())), &placed.into_topics()),
        Err(error) => flat::encode(&response(Err(error)), &[]),
    })
}

/// Returns a result or an error as the one field of a JSON object.
fn response(reply: Result<String, Error>) -> String {
    let (field, json) = match reply {
        Ok(json) => ("answer", json),
        Err(error) => ("error", error.to_json()),
    };
    format!("{{\"{field}\":{json}}}")
}

/// Calls what a request names, a list of the call's name and its arguments: the answer as JSON text.
fn reply(request: Vec<u8>, random: u64) -> Result<String, Error> {
    let mut request = read(request)?;
    let Some((Value::Text(name), arguments)) = request.split_first_mut() else {
        return Err(Error::internal("the host wrote a request that does not begin with the name of a call"));
    };
    if let ("place" | "generate" | "generateText" | "explain", [Value::Map(fields), ..]) =
        (name.as_str(), &mut *arguments)
    {
        add_seed(fields, random);
    }
    Ok(match api::call(name, arguments)? {
        // What a client's call takes is JSON already.
        Reply::Text(text) if name != "toClientCall" => text.to_json(),
        reply => reply.into_text(),
    })
}

/// The request as values. Its text is freed before the call: it may be hundreds of megabytes.
fn read(request: Vec<u8>) -> Result<Vec<Value>, Error> {
    let text = String::from_utf8(request).map_err(|cause| {
        Error::internal(format_args!("the host wrote a request that is no UTF-8: {cause}"))
    })?;
    Value::arguments(&text, Vec::new())
}

/// Gives a request without a seed one of the 48 bits that `java.util.Random` looks at.
fn add_seed(fields: &mut Vec<(String, Value)>, random: u64) {
    fields.retain(|(name, value)| name != "seed" || !value.is_null());
    if fields.iter().all(|(name, _)| name != "seed") {
        let seed = i64::try_from(random >> 16).unwrap_or_default();
        fields.push(("seed".into(), Value::Int(seed)));
    }
}

/// Hands a response to the host. Returns its address in the upper 32 bits and its length in the lower.
fn returned(response: Vec<u8>) -> u64 {
    let length = response.len() as u64;
    (lent(response) as u64) << 32 | length
}

/// Hands memory to the host.
fn lent(memory: Vec<u8>) -> *mut u8 {
    Box::into_raw(memory.into_boxed_slice()).cast()
}

/// # Safety
/// As [`free`].
unsafe fn taken(address: *mut u8, length: usize) -> Vec<u8> {
    // SAFETY: the memory is a boxed slice of this length, by `lent`, and nobody else has it.
    unsafe { Box::from_raw(std::ptr::slice_from_raw_parts_mut(address, length)) }.into_vec()
}
