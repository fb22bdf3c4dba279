# https://github.com/kubernetes/kubernetes/issues/44815
# A rollout mounts a ConfigMap over the directory of the program. Here, that is /usr/bin with its shell.
steps:
- until: ready:true
- run: >
    kubectl patch deploy main -p '{"spec": {"template": {"spec": {"volumes": [{"name": "settings", "configMap": {"name": "main"}}],
    "containers": [{"name": "main", "volumeMounts": [{"name": "settings", "mountPath": "/usr/bin"}]}]}}}}'
until: StartError|RunContainerError
problem: start_failed|not_started
facts: [/usr/bin/sh, 'no such file|not found|does not exist']
also: [workload_failed]
meanwhile: [ended]
says: ['(volume|mount).{0,80}settings|settings.{0,80}(volume|mount)|mount.{0,60}/usr/bin', 'subPath|rollout undo']
cure: true
---
kind: ConfigMap
data: {settings.json: '{}'}
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        command: [/usr/bin/sh, -c, 'trap "exit 0" TERM; sleep 3600 & wait']
