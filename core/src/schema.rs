//! JSON Schema support for types with a hand-written `Serialize`. The macros do nothing without the `schema` feature.

/// Gives a type the schema of the type that it serialises as.
macro_rules! schema_as {
    ($Type:ty => $Shape:ty) => {
        #[cfg(feature = "schema")]
        impl schemars::JsonSchema for $Type {
            fn inline_schema() -> bool {
                true
            }

            fn schema_name() -> alloc::borrow::Cow<'static, str> {
                stringify!($Type).into()
            }

            fn json_schema(generator: &mut schemars::SchemaGenerator) -> schemars::Schema {
                generator.subschema_for::<$Shape>()
            }
        }
    };
}

/// Gives a type a literal schema under a name. With `struct`, also declares the type, for `#[schemars(with)]`.
macro_rules! named_schema {
    (struct $Type:ident, $name:expr, $schema:tt) => {
        #[cfg(feature = "schema")]
        pub(crate) struct $Type;
        crate::schema::named_schema!($Type, $name, $schema);
    };
    ($Type:ty, $name:expr, $schema:tt) => {
        #[cfg(feature = "schema")]
        impl schemars::JsonSchema for $Type {
            fn schema_name() -> alloc::borrow::Cow<'static, str> {
                $name.into()
            }

            fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
                schemars::json_schema!($schema)
            }
        }
    };
}

pub(crate) use {named_schema, schema_as};
