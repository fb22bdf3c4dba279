# The pods that the agent and the kubelet are compared on. NODE is replaced by the node's name: there need not be a scheduler.
apiVersion: v1
kind: Namespace
metadata: {name: lab}
---
apiVersion: v1
kind: Pod
metadata: {name: best-effort, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  containers:
  - {name: main, image: "lab/box:1", command: [sh, -c, "trap exit TERM; while :; do sleep 3600 & wait; done"]}
---
apiVersion: v1
kind: Pod
metadata: {name: guaranteed, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: lab/box:1
    command: [sh, -c, "trap exit TERM; while :; do sleep 3600 & wait; done"]
    resources: {limits: {cpu: 250m, memory: 64Mi}}
---
# Has a network of its own, is throttled, and writes to its disk.
apiVersion: v1
kind: Pod
metadata: {name: busy, namespace: lab}
spec:
  nodeName: NODE
  terminationGracePeriodSeconds: 1
  containers:
  - name: spin
    image: lab/box:1
    command: [sh, -c, "head -c 3000000 /dev/zero >/tmp/file; sync; while :; do :; done"]
    resources: {requests: {cpu: 20m, memory: 16Mi}, limits: {cpu: 30m, memory: 64Mi}}
---
# An init container, a sidecar, and a container without limits.
apiVersion: v1
kind: Pod
metadata: {name: several, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  initContainers:
  - {name: prepare, image: "lab/box:1", command: ["true"], resources: {requests: {cpu: 50m}}}
  - name: proxy
    image: lab/box:1
    command: [sh, -c, "trap exit TERM; while :; do sleep 3600 & wait; done"]
    resources: {requests: {cpu: 20m, memory: 16Mi}}
    restartPolicy: Always
  containers:
  - name: api
    image: lab/box:1
    command: [sh, -c, "trap exit TERM; while :; do sleep 3600 & wait; done"]
    resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {memory: 128Mi}}
  - {name: log, image: "lab/box:1", command: [sh, -c, "trap exit TERM; while :; do sleep 3600 & wait; done"]}
---
apiVersion: v1
kind: Pod
metadata: {name: pod-level, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  resources: {requests: {cpu: 100m, memory: 64Mi}, limits: {cpu: 300m, memory: 96Mi}}
  containers:
  - {name: a, image: "lab/box:1", command: [sh, -c, "trap exit TERM; while :; do sleep 3600 & wait; done"]}
  - name: b
    image: lab/box:1
    command: [sh, -c, "trap exit TERM; while :; do sleep 3600 & wait; done"]
    resources: {requests: {cpu: 50m}, limits: {memory: 48Mi}}
