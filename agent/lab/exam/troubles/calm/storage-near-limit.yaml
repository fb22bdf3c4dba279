# The container has no limit, but the limit of the other one is that of the whole pod.
until: ready:true
problem: storage_near_limit
within: 135
facts: [19Mi of .*20Mi, files of container main, containers without one]
twin: {change: {20Mi: 40Mi}}
cure: true
---
kind: Pod
spec:
  containers:
  - args: [take 19 /file]
  - {name: proxy, resources: {limits: {ephemeral-storage: 20Mi}}}
