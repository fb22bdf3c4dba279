# https://github.com/bitnami/charts/issues/9288
# A new image brings PostgreSQL 15 to the data of version 14. A sleeping shell stands in for the old server.
# After an undo, the StatefulSet keeps its broken pod until someone deletes it.
steps:
- until: ready:true
- run: >
    sleep 10; kubectl patch statefulset main -p '{"spec": {"template": {"spec": {"containers": [{"name": "main",
    "image": "docker.io/lab/programs:1", "env": [{"name": "PG_MAJOR", "value": "15"}]}]}}}}'
until: restartCount:[2-9]
problem: error
also: [workload_failed]
meanwhile: [ended, not_ready]
says:
- database files are incompatible with server
- initialized by PostgreSQL version 14
- docker.io/lab/programs:1
- 'rollout undo|roll(ing)? (it )?back'
- 'delet\w+ .{0,40}(pod|main-0)'
cure: true
---
kind: StatefulSet
spec:
  template:
    spec:
      securityContext: {runAsUser: 999}
      containers:
      - image: lab/programs:1
        env: [{name: PG_MAJOR, value: '14'}]
        args:
        - |
          trap 'exit 0' TERM
          mkdir -m 700 data; echo 14 >data/PG_VERSION; : >data/postgresql.conf
          printf '\033[38;5;2mINFO \033[0m ==> ** Starting PostgreSQL **\n'
          [ "$PG_MAJOR" = 14 ] || exec postgres -D data -k /tmp -c listen_addresses=
          sleep 3600 & wait
