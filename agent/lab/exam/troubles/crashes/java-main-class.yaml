until: phase:Failed
problem: error
says: [Could not find or load main class com.shop.Main]
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec java -XX:TieredStopAtLevel=1 -cp /opt/programs com.shop.Main
