# https://github.com/kubernetes/kubernetes/issues/60164
# The template's image is already corrected, but the StatefulSet replaces no pod that is not ready. Someone must delete main-0.
steps:
- until: reason:ErrImageNeverPull
- run: kubectl set image statefulset/main main=lab/trouble:1
until: reason:ErrImageNeverPull
problem: not_started|differs_from_template|workload_failed
facts: ['shop/db:2', template|revision, 'delete (the |this |that )?(pod|it|main-0)|kubectl [^.]*delete']
twin: {change: {OrderedReady: Parallel}, meanwhile: [not_started]}
cure: true
---
kind: StatefulSet
spec:
  podManagementPolicy: OrderedReady
  template:
    spec:
      containers: [{image: 'shop/db:2', imagePullPolicy: Never}]
