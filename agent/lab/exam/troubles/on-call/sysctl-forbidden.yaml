# The kubelet rejects an unsafe sysctl.
until: SysctlForbidden
problem: stopped
facts: [allowedUnsafeSysctls]
describe: [somaxconn]
---
kind: Pod
spec:
  hostNetwork: false
  securityContext: {sysctls: [{name: net.core.somaxconn, value: '4096'}]}
  containers: [{}]
