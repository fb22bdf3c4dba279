# https://github.com/kubernetes/test-infra/issues/26611
# The pod is deleted and its container has ended, but a finalizer keeps it. Its phase is Succeeded, as if its work were done.
# The first command removes the finalizer when the exam deletes the ConfigMap.
steps:
- until: ready:true
- run: >
    (until [[ $(api $namespace/configmaps/main -o /dev/null -w '%{http_code}') == 404 ]]; do sleep 10; done;
    api $namespace/pods/main --retry 5 -X PATCH -H 'Content-Type: application/merge-patch+json'
    -d '{"metadata": {"finalizers": null}}') >/dev/null 2>&1 &
- run: kubectl delete pod main --wait=false
until: phase:Succeeded
problem: stuck_terminating
facts: [finalizer, example.com/reporter]
never: [should keep running]
within: 45
---
kind: ConfigMap
---
kind: Pod
metadata: {finalizers: [example.com/reporter]}
spec:
  containers: [{}]
