//! What the programs and files of earlier releases need. Aliases are re-exported by the public module of the same name.
//!
//! `CHANGELOG.md` lists the changes that an alias cannot cover.

/// Declares deprecated type aliases.
macro_rules! renamed {
    ($($old:ident $(<$lifetime:lifetime>)? = $new:ty;)*) => {$(
        #[doc = concat!("The former name of `", stringify!($new), "`.")]
        #[deprecated = "renamed; use the type that this alias refers to"]
        pub type $old $(<$lifetime>)? = $new;
    )*};
}

pub(crate) mod analysis;
pub(crate) mod api;
#[cfg(not(target_arch = "wasm32"))]
mod balance;
pub(crate) mod formats;
pub(crate) mod reports;
