until: phase:Failed
problem: error
says: ['Caused by: java.net.ConnectException: Connection refused']
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec java -XX:TieredStopAtLevel=1 -cp /opt/programs Crash connect
