apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: lab}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: prometheus, namespace: lab}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: reader, namespace: lab}}
- {apiVersion: v1, kind: ServiceAccount, metadata: {name: oncall, namespace: lab}}
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: prometheus}
  rules: [{apiGroups: [""], resources: [pods], verbs: [get, list, watch]}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: prometheus}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: prometheus}
  subjects: [{kind: ServiceAccount, name: prometheus, namespace: lab}]
- apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: reader}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: kubepods-exporter-reader}
  subjects: [{kind: ServiceAccount, name: reader, namespace: lab}]
