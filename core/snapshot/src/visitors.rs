//! Walks the containers of the records.

use alloc::{borrow::Cow, vec::Vec};
use core::fmt;
use serde::de::{DeserializeSeed, Deserializer, Error, MapAccess, SeqAccess, Visitor};
use serde_json::value::RawValue;

use crate::records::Sink;

/// A whole snapshot.
pub(crate) struct Document<'s>(pub(crate) &'s mut dyn Sink);

/// The JSON of `kafka-log-dirs`.
pub(crate) struct Listing<'s>(pub(crate) &'s mut dyn Sink);

/// A list of records.
pub(crate) enum List<'s> {
    Topics(&'s mut dyn Sink),
    Brokers(&'s mut dyn Sink),
}

/// Lets a visitor read a value by itself.
macro_rules! seed {
    ($($Visitor:ident $method:ident;)+) => {$(
        impl<'t> DeserializeSeed<'t> for $Visitor<'_> {
            type Value = <Self as Visitor<'t>>::Value;

            fn deserialize<D: Deserializer<'t>>(self, json: D) -> Result<Self::Value, D::Error> {
                json.$method(self)
            }
        }
    )+};
}

seed! {
    Document deserialize_map;
    Listing deserialize_map;
    List deserialize_seq;
}

impl<'t> Visitor<'t> for Document<'_> {
    type Value = Vec<(Cow<'t, str>, Option<&'t str>)>;

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object")
    }

    fn visit_map<A: MapAccess<'t>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        let mut parts = Vec::new();
        while let Some(key) = map.next_key::<Cow<'t, str>>()? {
            let text = match &*key {
                "topics" => map.next_value_seed(List::Topics(self.0)).map(|()| None),
                "logDirs" => map.next_value_seed(Listing(self.0)).map(|()| None),
                _ => map.next_value::<&RawValue>().map(|raw| Some(raw.get())),
            };
            parts.push((key, text?));
        }
        Ok(parts)
    }
}

impl<'t> Visitor<'t> for Listing<'_> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("an object {version, brokers}")
    }

    fn visit_map<A: MapAccess<'t>>(self, mut map: A) -> Result<(), A::Error> {
        let (mut version, mut has_brokers) = (None, false);
        while let Some(key) = map.next_key::<&str>()? {
            match key {
                "version" if version.is_none() => version = Some(map.next_value::<u8>()?),
                "brokers" if !has_brokers => {
                    map.next_value_seed(List::Brokers(self.0))?;
                    has_brokers = true;
                }
                _ => return Err(Error::unknown_field(key, &["version", "brokers"])),
            }
        }
        match version.ok_or_else(|| Error::missing_field("version"))? {
            _ if !has_brokers => Err(Error::missing_field("brokers")),
            1 => Ok(()),
            other => Err(Error::custom(format_args!("expected version 1, got {other}"))),
        }
    }
}

impl<'t> Visitor<'t> for List<'_> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(if matches!(self, Self::Topics(_)) {
            "a list of topics"
        } else {
            "a list of brokers"
        })
    }

    fn visit_seq<A: SeqAccess<'t>>(mut self, mut items: A) -> Result<(), A::Error> {
        loop {
            let taken = match &mut self {
                Self::Topics(sink) => items.next_element()?.map(|topic| sink.topic(topic)),
                Self::Brokers(sink) => items.next_element()?.map(|broker| sink.broker(broker)),
            };
            let Some(taken) = taken else { return Ok(()) };
            taken.map_err(Error::custom)?;
        }
    }
}
