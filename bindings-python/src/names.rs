//! Converts the core's field names to Python's spelling.

/// Converts a camelCase name to `snake_case`.
pub(crate) fn snake_case(name: &str) -> String {
    let letters = name.chars().flat_map(|letter| {
        letter.is_ascii_uppercase().then_some('_').into_iter().chain([letter.to_ascii_lowercase()])
    });
    letters.collect()
}
