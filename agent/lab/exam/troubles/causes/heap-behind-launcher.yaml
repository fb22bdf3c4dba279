# A small JVM starts the server, as in Elasticsearch.
until: ready:true
problem: heap_too_large
within: 90
facts: [grow to 2Gi, from 1Gi to 2Gi]
never: [Lower the heap]
also: [cpu_contention]
twin: {change: {Xmx2g: Xmx512m}, also: [cpu_contention]}
cure: true
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    args: ['exec java -Xmx64m -cp /opt/programs HeapUser launch java -Xmx2g -cp /opt/programs HeapUser idle']
    resources: {requests: {memory: 32Mi}, limits: {memory: 1Gi}}
