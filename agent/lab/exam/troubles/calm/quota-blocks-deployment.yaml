until: 'FailedCreate: .*exceeded quota'
problem: pods_not_created
facts: [exceeded quota, limits.memory]
never: [Check -n]
twin: {change: {16Mi: 1Gi}}
---
kind: ResourceQuota
spec: {hard: {limits.memory: 16Mi}}
---
kind: Deployment
spec:
  template:
    spec:
      containers: [{resources: {requests: {memory: 8Mi}, limits: {memory: 64Mi}}}]
