# The new image cannot be pulled.
steps:
- until: ready:true
- run: >-
    kubectl set image deploy/main main=localhost:1/shop/cart:2
until: 'phase:'
within: 90
gate: failed
problem: not_started
says: ['revision 2 is failing, revision 1 is healthy \(1 of 2 pods', 'image lab/trouble:1 → localhost:1/shop/cart:2', rollout undo]
cure: true
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - {}
