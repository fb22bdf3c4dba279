# Uses a whole CPU while /var/tmp/spin exists on the node.
apiVersion: v1
kind: Pod
metadata: {name: server, namespace: lab}
spec:
  hostNetwork: true
  volumes: [{name: signal, hostPath: {path: /var/tmp}}]
  containers:
  - name: main
    image: lab/box:1
    command: [sh, -c, 'while :; do [ -e /tmp/spin ] || sleep 1; done']
    resources: {requests: {cpu: 100m}}
    volumeMounts: [{name: signal, mountPath: /tmp}]
