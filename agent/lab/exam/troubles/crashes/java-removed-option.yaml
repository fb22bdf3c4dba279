until: phase:Failed
problem: error
says: [Unrecognized VM option 'UseConcMarkSweepGC']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec java -XX:TieredStopAtLevel=1 -cp /opt/programs -XX:+UseConcMarkSweepGC Crash heap
