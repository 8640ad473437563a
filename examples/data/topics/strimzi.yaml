apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: audit-log
  labels:
    strimzi.io/cluster: main
spec:
  topicName: audit_log
  partitions: 3
  replicas: 3
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata:
  name: prices
  labels:
    strimzi.io/cluster: main
spec:
  partitions: 12
  replicas: 3
  config:
    cleanup.policy:
      - compact
      - delete
    min.cleanable.dirty.ratio: 0.25
    retention.ms: 604800000
