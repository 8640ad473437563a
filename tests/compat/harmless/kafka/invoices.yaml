apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaTopic
metadata: {name: invoices}
spec: {topicName: invoices, partitions: 6, replicas: 3}
