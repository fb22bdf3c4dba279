# What the chart must know about each alert of portable.rules.yaml. Generated from AlertTable.java.
KubepodsOom:
  ofNamespace: true
KubepodsOomLoop:
  ofNamespace: true
KubepodsNodeOomVictim:
  ofNamespace: true
KubepodsPodEvicted:
  ofNamespace: true
KubepodsPodDown:
  ofNamespace: true
KubepodsRestartsWhileThrottled:
  ofNamespace: true
KubepodsThrottledTooLong:
  ofNamespace: true
KubepodsCpuContention:
  ofNamespace: true
KubepodsReclaiming:
  ofNamespace: true
KubepodsMemoryGrows:
  ofNamespace: true
KubepodsMemoryNearLimit:
  ofNamespace: true
KubepodsProblem:
  ofNamespace: true
KubepodsNodeOom:
  ofNamespace: false
KubepodsNodeNearEviction:
  ofNamespace: false
KubepodsOomInUnknownPod:
  ofNamespace: false
KubepodsAgentImpaired:
  ofNamespace: false
KubepodsAgentDown:
  ofNamespace: false
KubepodsAgentMissing:
  ofNamespace: false
KubepodsAgentWithoutAlerts:
  ofNamespace: false
KubepodsLabelsOverridden:
  ofNamespace: false
KubepodsNodeCpuContention:
  ofNamespace: false
KubepodsNodeMemoryStall:
  ofNamespace: false
