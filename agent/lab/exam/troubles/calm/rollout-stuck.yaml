# The new pod cannot start, and the old one keeps running.
steps:
- until: ready:true
- run: kubectl set image deploy/main main=shop/Cart:2
until: reason:InvalidImageName
problem: not_started
facts: ['shop/Cart:2']
also: [workload_failed]
cure: true
---
kind: Deployment
spec:
  template:
    spec:
      containers: [{}]
