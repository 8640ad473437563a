//! Generates the `with_*` methods of requests.

/// Defines a builder method that sets a public field. `Some(T)` takes a `T` for a field of type `Option<T>`.
macro_rules! setter {
    ($($name:ident)+, $field:ident: Some($Type:ty)) => {
        setter!($($name)+, $field: $Type => Some($field));
    };
    ($($name:ident)+, $field:ident: $Type:ty) => {
        setter!($($name)+, $field: $Type => $field);
    };
    ($($name:ident)+, $field:ident: $Type:ty => $value:expr) => {
        #[doc = concat!("Sets [`", stringify!($field), "`](field@Self::", stringify!($field), ").")]
        #[must_use]
        pub $($name)+(mut self, $field: $Type) -> Self {
            self.$field = $value;
            self
        }
    };
}

pub(crate) use setter;
