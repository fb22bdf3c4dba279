# The defaults of the values that values.yaml has only as comments. Otherwise recommended=true could not tell them from a user's choice.
metrics: {profile: full}
web: {privateReports: false}
resourceQuota: {create: false}
podMonitor: {enabled: false}
prometheusRule: {enabled: false, alerts: classic}
dashboards: {enabled: false}
