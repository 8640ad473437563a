//! The binary response of `place_flat`. README.md describes the format.

use podstripe::api::FlatTopic;

/// Returns the JSON, then the replicas and specs of each topic. Each section is preceded by its length in bytes.
pub(crate) fn encode(json: &str, topics: &[FlatTopic]) -> Vec<u8> {
    let mut sections = vec![json.as_bytes()];
    sections.extend(topics.iter().flat_map(|topic| [bytes(&topic.replicas), bytes(&topic.specs)]));
    let mut response = Vec::with_capacity(sections.iter().map(|section| 4 + section.len()).sum());
    for section in sections {
        // Lengths have 32 bits in WebAssembly.
        response.extend_from_slice(&u32::try_from(section.len()).unwrap_or(u32::MAX).to_le_bytes());
        response.extend_from_slice(section);
    }
    response
}

/// Returns the bytes of the numbers, which are little-endian in WebAssembly. They are then copied by one instruction:
/// a loop would make the host check for cancellation after each number.
fn bytes(numbers: &[i32]) -> &[u8] {
    // SAFETY: the memory is the slice's own, integers have no padding, and bytes need no alignment.
    unsafe { std::slice::from_raw_parts(numbers.as_ptr().cast(), size_of_val(numbers)) }
}
