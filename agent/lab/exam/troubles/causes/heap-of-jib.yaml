# Jib's images have their class path in a file.
until: ready:true
problem: heap_too_large
within: 60
facts: [grow to 4Gi, from 1Gi to 2Gi]
never: [Lower the heap]
also: [cpu_contention]
twin: {change: {Xmx4g: Xmx512m}, also: [cpu_contention]}
cure: true
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    args: ['echo /opt/programs >jib-classpath-file; exec java -Xmx4g -cp @/tmp/jib-classpath-file HeapUser idle']
    resources: {requests: {memory: 32Mi}, limits: {memory: 1Gi}}
