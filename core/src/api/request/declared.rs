//! Declares the fields of requests. `make generate` turns the declarations into TypeScript types and Python signatures.

use alloc::vec::Vec;

use super::{object::requested, result_texts::with_decoded_results};
use crate::{
    error::Error,
    value::{Object, Value},
};

/// A field of a request.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Declared {
    /// The name, in camelCase.
    pub(crate) name: &'static str,
    /// The name of its type in `tools/generate/requests.toml`.
    #[cfg(feature = "schema")]
    pub(crate) kind: &'static str,
    #[cfg(feature = "schema")]
    pub(crate) doc: &'static str,
}

/// The fields of one call.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Signature {
    /// What errors call the request, such as "an audit request".
    pub(crate) what: &'static str,
    pub(crate) groups: &'static [&'static [Declared]],
    /// The fields without which the call fails. Their readers report them as missing.
    #[cfg_attr(not(feature = "schema"), expect(dead_code, reason = "only the generated types use it"))]
    pub(crate) required: &'static [&'static str],
}

impl Signature {
    pub(crate) fn fields(&self) -> impl Iterator<Item = &'static Declared> {
        self.groups.iter().copied().flatten()
    }

    /// Rejects a request that is not an object or has another field, and passes any other to `read`.
    pub(crate) fn open<T>(
        &self,
        request: &Value,
        read: impl FnOnce(Object<'_>) -> Result<T, Error>,
    ) -> Result<T, Error> {
        let names: Vec<_> = self.fields().map(|field| field.name).collect();
        requested(&*with_decoded_results(request)?, self.what, &[&names], read)
    }
}

/// A name in camelCase, computed at compile time.
pub(crate) struct CamelCase([u8; 40], usize);

impl CamelCase {
    #[expect(clippy::indexing_slicing, reason = "a name that is too long fails the build")]
    pub(crate) const fn new(snake_case: &str) -> Self {
        let (from, mut name, mut at) = (snake_case.as_bytes(), Self([0; 40], 0), 0);
        while at < from.len() {
            if from[at] != b'_' {
                let starts_word = at > 0 && from[at - 1] == b'_';
                name.0[name.1] = if starts_word { from[at].to_ascii_uppercase() } else { from[at] };
                name.1 += 1;
            }
            at += 1;
        }
        name
    }

    pub(crate) const fn as_str(&self) -> &str {
        match str::from_utf8(self.0.split_at(self.1).0) {
            Ok(name) => name,
            Err(_) => "",
        }
    }
}

/// Returns the name of a field as requests spell it.
macro_rules! camel_case {
    ($field:ident) => {{
        const NAME: &str = $crate::api::request::declared::CamelCase::new(stringify!($field)).as_str();
        NAME
    }};
}

/// Declares fields as `name: kind`, each with a doc comment.
macro_rules! fields {
    ($($(#[doc = $doc:literal])+ $field:ident: $kind:expr,)+) => {
        &[$($crate::api::request::declared::Declared {
            name: $crate::api::request::declared::camel_case!($field),
            #[cfg(feature = "schema")]
            kind: $kind,
            #[cfg(feature = "schema")]
            doc: concat!($($doc),+),
        }),+]
    };
}

pub(crate) use {camel_case, fields};
