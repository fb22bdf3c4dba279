until: reason:ErrImageNeverPull
problem: not_started
describe: ['shop/cart:2', not present]
---
kind: Pod
spec:
  containers: [{image: 'shop/cart:2', imagePullPolicy: Never}]
