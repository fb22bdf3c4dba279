# The JVM has more data than any heap that fits its limit.
until: exitCode:137
problem: oom_killed
facts: [Raise limits.memory from 160Mi to 704Mi]
also: [heap_too_large, memory_near_limit, cpu_contention]
never: [-Xmx80m]
cure: true
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    command: [java, -Xmx512m, -cp, /opt/programs, HeapUser, keep, '150']
    resources: {requests: {memory: 32Mi}, limits: {memory: 160Mi}}
