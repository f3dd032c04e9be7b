apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: faultline }
rules:
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, create, delete]
  - apiGroups: [""]
    resources: [pods/attach, pods/portforward, pods/exec] # exec is for `heal`
    verbs: [get, create]
