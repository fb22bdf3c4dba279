# https://github.com/kubernetes-sigs/metrics-server/issues/389
# The autoscaler names its Deployment with an API group that is gone. It does not even scale to its minimum. Metrics are not the cause.
until: '(?s)\A(?=.*ready:true).*FailedGetScale'
ask: deployment/main
problem: .+
facts: ['autoscaler|HPA', extensions, 'scaleTargetRef|apps/v1|apiVersion']
never: ['metrics.server']
within: 120
---
kind: Deployment
spec:
  template: {spec: {containers: [{resources: {requests: {cpu: 10m}}}]}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
spec:
  scaleTargetRef: {apiVersion: extensions/v1beta1, kind: Deployment, name: main}
  minReplicas: 2
  maxReplicas: 3
