# The Eviction API, as kubectl drain uses it.
steps:
- until: ready:true
- run: >
    create $namespace/pods/main/eviction '{apiVersion: policy/v1, kind: Eviction, metadata: {name: main}}'
until: main deleted
problem: drained
---
kind: Pod
spec:
  containers: [{}]
