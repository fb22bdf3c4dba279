until: FailedCreatePodSandBox
problem: not_started
describe: [no runtime for "gvisor"]
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: gvisor}
handler: gvisor
---
kind: Pod
spec:
  runtimeClassName: gvisor
  containers: [{}]
