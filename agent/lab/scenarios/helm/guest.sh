#!/bin/bash
# Installs troubles with Helm on the cluster of shared/guest.sh, and follows their fixes. Any step that fails ends the script.
set -euo pipefail
export HELM_NAMESPACE=releases
install_agent
app=/run/app
install -D "$share/deployment.yaml" $app/templates/deployment.yaml
cp "$share/values.yaml" $app/
echo '{apiVersion: v2, name: app, version: 1.0.0}' >$app/Chart.yaml

deploy() { helm upgrade --install --create-namespace --reuse-values "$1" $app "${@:2}"; } # RELEASE FLAG ...
ask() { kubectl kubepods explain "deploy/$1" --namespace releases -o json "${@:2}"; }
has_fix() { ask "$1" | jq -e 'first(.pods[].problems[] | select(.fix | contains("Helm release")))' >"$out/$1.json"; }
values_of() { jq -r '[.edits[] | .field + "=" + .to] | join(",")' "$out/$1.json"; }

deploy memory --set limits.memory=32Mi
deploy emergency --set limits.memory=32Mi
deploy port --set livenessProbe.tcpSocket.port=9090
deploy crash --wait
deploy crash --set first='exit 1'
for release in memory emergency port crash; do await has_fix $release; done

deploy memory --set "$(values_of memory)"
deploy port --set "$(values_of port)"
sh -ec "$(jq -r '.commands[]' "$out/emergency.json")"
sh -ec "$(jq -r '.lookups[]' "$out/crash.json")" >"$out/lookups"
helm rollback crash 1
for release in memory emergency port crash; do ask $release --wait >"$out/$release.after.json"; done

for release in memory port crash; do
  deploy $release --set limits.memory=200Mi
  helm rollback $release
done
deploy emergency --set limits.memory=200Mi >"$out/without-force" 2>&1 || true
deploy emergency --set limits.memory=200Mi --force-conflicts
helm rollback emergency 1 --force-conflicts
helm uninstall memory emergency port crash
