apiVersion: v2
name: chronik
description: Chronik, an event log that speaks Kafka's protocol
type: application
version: 0.2.0
appVersion: 0.2.0-SNAPSHOT
kubeVersion: ">=1.28.0-0"
keywords: [kafka, event-log, streaming]
