apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaUser
metadata: {name: app}
spec: {authentication: {type: tls}}
