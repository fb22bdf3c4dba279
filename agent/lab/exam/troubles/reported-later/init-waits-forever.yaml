# https://github.com/openclarity/openclarity/issues/26
# A rollout adds an init container that waits for a database which never answers. Nothing crashes, and only its log says what it waits for.
steps:
- until: ready:true
- run: >
    kubectl patch deploy main -p '{"spec": {"progressDeadlineSeconds": 60, "template": {"spec": {"initContainers": [{"name": "check-db",
    "image": "lab/programs:1", "volumeMounts": [{"name": "usr", "mountPath": "/usr", "readOnly": true}],
    "args": ["trap \"exit 0\" TERM; until pg_isready -h /tmp; do echo waiting for database; sleep 15 & wait; done"]}]}}}}'
until: 'name:check-db,state:\{running'
problem: not_started|starting|not_ready|workload_failed
says: [check-db, 'init ?container', '5432 - no response|waiting for database']
within: 150
---
kind: Deployment
spec:
  template:
    spec:
      containers:
      - image: lab/programs:1
        args: ['trap "exit 0" TERM; sleep 3600 & wait']
