//! Codes to branch on: enums that know the name of each code in answers, and what it means.
//!
//! `make generate` copies the codes to the bindings and to `docs/codes.md`.

/// Makes such an enum. The comment of a code is one line: what it means, for people who run clusters.
macro_rules! codes {
    (
        $(#[$attribute:meta])*
        pub enum $Codes:ident {
            $(#[doc = $what:literal] $Code:ident = $name:literal,)+
        }
    ) => {
        $(#[$attribute])*
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum $Codes {
            $(#[doc = $what] $Code,)+
        }

        impl $Codes {
            /// Every code, for tables and tests.
            pub const ALL: &'static [Self] = &[$(Self::$Code),+];

            /// Returns the code as it appears in results.
            #[must_use]
            pub const fn name(self) -> &'static str {
                match self {
                    $(Self::$Code => $name,)+
                }
            }

            /// Returns a one-sentence description of the code.
            #[must_use]
            pub const fn what(self) -> &'static str {
                match self {
                    $(Self::$Code => $what.trim_ascii(),)+
                }
            }
        }

        crate::schema::named_schema!($Codes, stringify!($Codes), {
            "description": "A stable code to match on. See docs/codes.md.",
            "oneOf": $Codes::ALL.iter()
                .map(|code| serde_json::json!({"const": code.name(), "description": code.what()}))
                .collect::<serde_json::Value>(),
        });

        impl serde::Serialize for $Codes {
            fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(self.name())
            }
        }
    };
}

pub(crate) use codes;
