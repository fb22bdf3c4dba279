# The lab's /proc/cgroups lacks cpuset, so JDK 17.0.15 takes its percentage of the node.
until: exitCode:137
problem: oom_killed
facts: [JDK-8346874, from 300Mi to, -Xmx300m]
also: [heap_too_large, memory_near_limit, cpu_contention]
never: [were outside the heap]
twin: {change: {'XX:MaxRAMPercentage=50': Xmx150m, touch leak: 'true'}, also: [cpu_contention]}
---
kind: Pod
spec:
  containers:
  - image: lab/programs:1
    args: ['(sleep 40; touch leak) & exec /opt/programs/java-17.0.15/bin/java -XX:MaxRAMPercentage=50 -cp /opt/programs HeapUser heap']
    resources: {requests: {memory: 32Mi}, limits: {memory: 300Mi}}
