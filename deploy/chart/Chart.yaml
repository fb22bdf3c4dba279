apiVersion: v2
name: kubepods-exporter
description: Shows how the kernel enforces the CPU and memory limits of Kubernetes pods, as metrics for Prometheus.
type: application
# Both are the version of pom.xml; deploy/checks/chart says so when they differ.
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
kubeVersion: ">=1.25.0-0"
