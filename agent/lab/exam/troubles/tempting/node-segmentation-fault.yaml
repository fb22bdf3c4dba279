# Node.js ends with 139, far below its heap and its limit.
until: phase:Failed
problem: error
also: [cpu_contention]
never: [out of heap]
---
kind: Pod
spec:
  restartPolicy: Never
  containers:
  - image: lab/programs:1
    args:
    - |
      exec 2>/dev/null >&2
      node -e 'setTimeout(() => process.kill(process.pid, "SIGSEGV"), 40000)'
      true
    resources: {requests: {memory: 32Mi}, limits: {memory: 1Gi}}
