//! Judges a build by the applications' own traffic, from offsets alone.
//!
//! A topic's partitions on brokers with the old build are the control for its partitions on brokers with the new one. A
//! difference between them can make a build bad. An application that stops as a whole shows none, so it only holds.
//!
//! | Module | Job |
//! |---|---|
//! | `plan` | Chooses the partitions to read |
//! | `reading`, `partitions` | The offsets that a driver has read, and their latest state |
//! | `baseline`, `measure` | The traffic before the first restart |
//! | `writes`, `silence` | Find a partition whose writes fall, or pause for too long |
//! | `readers` | Finds a partition on which a group stops advancing, or a transaction stays open |
//! | `flow`, `contact` | Find an application that stops, and whether that followed its contact with the new build |
//! | `track`, `watch` | Pass each reading to those, for one topic and for all |
//! | `stops`, `missing`, `unjudged` | Report stopped applications, lost evidence, and groups that could not be judged |
//! | `verdict`, `result` | Sum up the findings |

mod arithmetic;
pub(in crate::execute) mod baseline;
mod contact;
mod flow;
mod measure;
mod missing;
mod partitions;
pub(in crate::execute) mod plan;
mod readers;
pub(in crate::execute) mod reading;
pub(in crate::execute) mod result;
mod silence;
mod stops;
mod track;
mod unjudged;
pub(super) mod verdict;
pub(in crate::execute) mod watch;
mod writes;
