until: phase:Failed
problem: error
facts: [code 3, JVM ran out of heap]
cure: true
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec java -XX:TieredStopAtLevel=1 -cp /opt/programs -Xmx16m -XX:+ExitOnOutOfMemoryError Crash heap >/dev/null
