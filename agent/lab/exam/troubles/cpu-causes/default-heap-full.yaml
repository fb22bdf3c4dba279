# No option sizes the heap, so it gets a quarter of the limit.
until: ready:true
problem: heap_full
within: 150
facts: [a quarter, MaxRAMPercentage=75]
also: [cpu_contention, cpu_hog]
twin: {change: {churn 100: idle}, also: [cpu_contention]}
cure: true
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    args: ['exec java -XX:+UseSerialGC -cp /opt/programs HeapUser churn 100']
    resources: {requests: {memory: 32Mi}, limits: {memory: 512Mi}}
