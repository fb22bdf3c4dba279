# Its container is ready, but no controller sets the condition.
until: ready:true
problem: not_ready
describe: [example.com/load-balancer]
within: 130
---
kind: Pod
spec:
  readinessGates: [{conditionType: example.com/load-balancer}]
  containers: [{}]
