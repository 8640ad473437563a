//! An empty crate whose manifest unifies the features of the core's dependencies.
//!
//! Cargo compiles the core again for each set of features below it, even those of a derive macro's parser. The Python
//! extension, the Node addon and the tests all select this crate, so they share one compilation. The published crates and
//! the WebAssembly builds do not depend on it.
