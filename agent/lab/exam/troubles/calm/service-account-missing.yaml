# A StatefulSet has this only in an Event.
until: FailedCreate
problem: pods_not_created
describe: [serviceaccount "database" not found]
---
kind: StatefulSet
spec:
  template:
    spec:
      serviceAccountName: database
      containers: [{}]
