meta:
  name: audit_log
  cluster: main
  description: Who changed what.
spec:
  partitions: 3
  replicationFactor: 3
---
meta:
  name: prices
  cluster: main
spec:
  partitions: 12
  replicationFactor: 3
  retentionMinutes: 10080
  settings:
    cleanup.policy: compact,delete
    min.cleanable.dirty.ratio: 0.25
