until: phase:Failed
problem: error
facts: [could not start a thread]
says: [can't start new thread]
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec prlimit --nproc=8 python3 -c 'import threading, time
      while True: threading.Thread(target=time.sleep, args=[99], daemon=True).start()'
    securityContext: {runAsUser: 4711}
