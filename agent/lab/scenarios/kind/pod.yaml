# The container hungry exceeds its limit when /var/tmp/eat appears on the node.
apiVersion: v1
kind: Pod
metadata: {name: shop, namespace: lab}
spec:
  hostNetwork: true
  restartPolicy: Never
  volumes: [{name: signal, hostPath: {path: /var/tmp}}]
  containers:
  - name: hungry
    image: lab/box:1
    command: [sh, -c, 'until [ -e /tmp/eat ]; do sleep 1; done; exec dd if=/dev/zero of=/dev/null bs=64M count=1']
    resources: {requests: {memory: 16Mi}, limits: {memory: 32Mi}}
    volumeMounts: [{name: signal, mountPath: /tmp}]
  - name: calm
    image: lab/box:1
    command: [sleep, '1000000']
    resources: {requests: {cpu: 100m}, limits: {cpu: 500m, memory: 48Mi}}
