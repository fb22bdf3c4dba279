#!/bin/bash
# guest.sh DIRECTORY VERSION REGISTRY REPOSITORY_URL: installs what .ci/rehearse-release has published, and fails unless it works.
set -euo pipefail
trap 'echo "This has failed: $BASH_COMMAND"; kubectl get pods,events -A' ERR
out=$1 version=$2 registry=$3 repository=$4
. "$(dirname "$0")/../cluster/api.sh"
cd "$out"

# The guest has no network, so it serves the registry's files itself.
usr/bin/docker-registry serve registry.yaml &>/run/registry.log &
await curl -sf -o /dev/null "${registry%%/*}/v2/"

release=(kubepods-exporter "oci://$registry/charts/kubepods-exporter" --version "$version" --plain-http --namespace kubepods-exporter)
helm install "${release[@]}" --create-namespace --wait --timeout 8m
api kubepods-exporter/pods | jq -r '.items[0].status.containerStatuses[0].imageID' | grep -xFf published

helm template "${release[@]}" | grep -oE 'https://[^ "]*/blob/[^/]*' | sort -u |
  diff - <(echo "$repository/blob/v$version")

await create default/pods "{apiVersion: v1, kind: Pod, metadata: {name: large}, spec: {containers: [
  {name: main, image: 'lab/box:1', command: [dd, if=/dev/zero, of=/dev/null, bs=64M], resources: {limits: {memory: 32Mi}}}]}}" >/dev/null
agent=$(api kubepods-exporter/pods | jq -r '.items[0].status.podIP')
has_metric() { curl -sf "$agent:10990/metrics" | grep -E "$1"; }
has_metric "build_info.*version=\"$version\""
await has_metric '^kubepods_container_oom_kills_total.*pod="large".*} [1-9]'

# This node has no Java.
mkdir /opt/plugin
tar -xf dist/kubectl-kubepods-linux-amd64.tar.gz -C /opt/plugin
PATH=/opt/plugin:$PATH kubectl kubepods explain large --request-timeout=1m | tee /run/answer
grep -q 'OOM-killed at its memory limit of 32Mi' /run/answer
