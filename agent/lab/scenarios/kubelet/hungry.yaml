# Is killed at its first two starts, at once, and then stays.
apiVersion: v1
kind: Pod
metadata: {name: hungry, namespace: lab}
spec:
  nodeName: NODE
  hostNetwork: true
  terminationGracePeriodSeconds: 1
  volumes: [{name: data, emptyDir: {}}]
  containers:
  - name: eater
    image: lab/box:1
    command:
    - sh
    - -c
    - echo >>/data/starts; [ $(wc -l </data/starts) -gt 2 ] && exec sleep 1000000; exec dd if=/dev/zero of=/dev/null bs=100M count=1
    resources: {requests: {memory: 16Mi}, limits: {memory: 32Mi}}
    volumeMounts: [{name: data, mountPath: /data}]
