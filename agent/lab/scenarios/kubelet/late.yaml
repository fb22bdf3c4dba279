# Is made after the API server was away.
apiVersion: v1
kind: Pod
metadata: {name: late, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  containers:
  - {name: main, image: "lab/box:1", command: [sleep, "1000000"]}
