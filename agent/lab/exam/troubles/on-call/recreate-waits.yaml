# A Recreate rollout waits for an old pod with a long preStop hook. Nothing serves.
# The first command removes that pod when the exam deletes the Deployment.
steps:
- until: ready:true
- run: >
    (until [[ $(api ../../../apis/apps/v1/namespaces/$namespace/deployments/main -o /dev/null -w '%{http_code}') == 404 ]]; do sleep 5; done;
    kubectl delete pods --all --force --grace-period=0) >/dev/null 2>&1 &
- run: kubectl set env deploy/main V=2
until: Killing
problem: workload_failed
facts: [Recreate]
within: 70
---
kind: Deployment
spec:
  strategy: {type: Recreate}
  template: {spec: {terminationGracePeriodSeconds: 300, containers: [{lifecycle: {preStop: {sleep: {seconds: 290}}}}]}}
