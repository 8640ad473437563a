- name: audit_log
  partitions: 3
  replicationFactor: 3
- name: prices
  partitions: 12
  replicationFactor: 3
  expectedBytes: 1200000000
  configs:
    cleanup.policy: [compact, delete]
    min.cleanable.dirty.ratio: 0.25
    retention.ms: 604800000
