# No registry runs at this port of the lab's node.
until: reason:ImagePullBackOff
problem: not_started
describe: ['cart:2', connection refused]
---
kind: Pod
spec:
  containers: [{image: '127.0.0.1:5000/cart:2'}]
