# Two pods with something to see. Remove them with: kubectl delete -f deploy/samples.yaml
apiVersion: v1
kind: Namespace
metadata: {name: kubepods-samples}
---
# Is idle most of the time, but its CPU limit delays each burst of work.
apiVersion: apps/v1
kind: Deployment
metadata: {name: throttled, namespace: kubepods-samples}
spec:
  selector:
    matchLabels: {app: throttled}
  template:
    metadata:
      labels: {app: throttled}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: busybox:1.38
          command: [sh, -c, 'while sleep 15; do timeout 1 yes >/dev/null; done']
          resources:
            limits: {cpu: 50m, memory: 32Mi}
---
# Is OOM-killed once, half a minute after its start. A loop would be critical, and might page the person on call.
apiVersion: apps/v1
kind: Deployment
metadata: {name: oom-killed, namespace: kubepods-samples}
spec:
  selector:
    matchLabels: {app: oom-killed}
  template:
    metadata:
      labels: {app: oom-killed}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: busybox:1.38
          command: [sh, -c, 'mkdir /data/once && sleep 30 && exec dd if=/dev/zero of=/dev/null bs=64M count=1; while sleep 3600; do :; done']
          resources:
            limits: {memory: 32Mi}
          volumeMounts: [{name: data, mountPath: /data}]
      volumes: [{name: data, emptyDir: {}}]
