# Keys for k9s: Shift-Y explains the selected pod or workload, and Shift-W advises on its requests and limits. They need kubectl kubepods and sh,
# and do not pass on k9s --as.
# Copy this file to ~/.config/k9s/plugins/ (macOS: ~/Library/Application Support/k9s/plugins/), or add the entries to k9s's plugins.yaml.
plugins:
  kubepods-explain:
    shortCut: Shift-Y
    description: Explain
    scopes: &workloads [pods, deployments, statefulsets, daemonsets, replicasets, jobs, cronjobs, rollouts]
    command: sh
    # Names are arguments, never part of the script. KUBECONFIG may list several files, which --kubeconfig does not accept.
    args: [-c, &wait '"$@"; printf "\nPress Enter to return to k9s. "; read -r line; exit 0', sh,
      env, KUBECONFIG=$KUBECONFIG, kubectl, kubepods, explain, --context=$CONTEXT, --namespace=$NAMESPACE, $RESOURCE_NAME/$NAME]
  kubepods-advise:
    shortCut: Shift-W
    description: Advise
    scopes: *workloads
    command: sh
    args: [-c, *wait, sh,
      env, KUBECONFIG=$KUBECONFIG, kubectl, kubepods, advise, --context=$CONTEXT, --namespace=$NAMESPACE, $RESOURCE_NAME/$NAME]
