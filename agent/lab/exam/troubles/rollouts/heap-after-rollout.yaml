# The new heap is too small.
steps:
- until: ready:true
- run: >-
    kubectl set env deploy/main JAVA_TOOL_OPTIONS='-Xmx16m -XX:+ExitOnOutOfMemoryError -Dpassword=hunter2'
until: exitCode:3
within: 60
problem: error
also: [cpu_contention]
meanwhile: [ended]
facts: [its JVM ran out of heap]
says: [Changed JAVA_TOOL_OPTIONS, Terminating due to java.lang.OutOfMemoryError, rollout undo]
never: [hunter2]
cure: true
---
kind: Deployment
spec:
  minReadySeconds: 40
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [java, -cp, /opt/programs, Crash, heap]
        env: [{name: JAVA_TOOL_OPTIONS, value: -Xmx96m}]
