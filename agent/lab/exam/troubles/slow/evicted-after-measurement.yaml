# The eviction shows where the space was used.
until: phase:(Failed|Succeeded)
problem: evicted
facts: [20Mi, 10Mi in the files of container main]
describe: [ephemeral]
---
kind: Pod
spec:
  containers: [{args: [take 10 /file, sleep 150, take 20 /file], resources: {limits: {ephemeral-storage: 20Mi}}}]
