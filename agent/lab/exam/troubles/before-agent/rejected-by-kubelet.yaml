# Bound to a node that has no room for it, so the kubelet rejects it. No container has an end time.
until: phase:Failed
problem: stopped
describe: ["didn't have enough resource: cpu"]
---
kind: Pod
spec:
  nodeName: node-lab
  containers: [{resources: {requests: {cpu: 8}}}]
