# https://github.com/timescale/helm-charts/issues/127
# "No space left on device", but neither the disk nor the memory is full. /dev/shm has 64 MiB, whatever the limit is.
# An emptyDir with medium Memory at /dev/shm would help.
until: restartCount:[1-9]
problem: error
facts: [code 99, '64 ?M', emptyDir]
also: [leftover_files, shared_memory_full]
describe: [No space left on device]
never: ['raise (its|the) (limits.)?(memory|ephemeral)']
twin: {change: {write 80: write 8}}
cure: true
---
kind: Pod
spec:
  containers:
  - args: [sleep 5, write 80 /dev/shm/segment]
    terminationMessagePolicy: FallbackToLogsOnError
    resources: {requests: {memory: 16Mi}, limits: {memory: 256Mi}}
