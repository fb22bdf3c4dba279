until: phase:Failed
problem: error
facts: [its JVM ran out of heap]
says: ['OutOfMemoryError: Java heap space']
cure: true
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec java -XX:TieredStopAtLevel=1 -cp /opt/programs -Xmx16m Crash heap
