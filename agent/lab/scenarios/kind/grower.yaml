# Grows by 2 MiB a second when /var/tmp/grow appears on the node. It has no limit.
apiVersion: v1
kind: Pod
metadata: {name: grower, namespace: lab}
spec:
  hostNetwork: true
  restartPolicy: Never
  volumes: [{name: signal, hostPath: {path: /var/tmp}}]
  containers:
  - name: main
    image: lab/box:1
    command: [sh, -c, 'until [ -e /tmp/grow ]; do sleep 1; done; while :; do dd if=/dev/zero bs=8M count=1 2>/dev/null | sleep 1000000 & sleep 4; done']
    volumeMounts: [{name: signal, mountPath: /tmp}]
