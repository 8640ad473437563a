//! Indexes, selects and counts brokers.

pub(super) mod by_label;
pub(super) mod load;
pub(super) mod pod_choice;
pub(super) mod similar_labels;
pub(super) mod totals;
