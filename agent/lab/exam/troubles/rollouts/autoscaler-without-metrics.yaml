until: FailedGetResourceMetric
within: 75
problem: not_scaling
facts: [FailedGetResourceMetric, metrics-server]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: main}, maxReplicas: 3}
---
kind: Deployment
spec: {template: {spec: {containers: [{resources: {requests: {cpu: 10m}}}]}}}
