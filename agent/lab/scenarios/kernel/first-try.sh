#!/bin/bash
# first-try.sh: runs the manual's command for real pods, without root. The cgroups are those of a machine that hosts a kind cluster.
# The scrape is written to metrics.http.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"
build kind-host

mkdir -p $state/checkout/agent/target
cp "$JAR" $state/checkout/agent/target/kubepods-exporter.jar
cp "$pods_file" $state/checkout/pods.json
command=$(grep '^java .*--pods.file' "$guest/../../../../docs/install.md")
env -C $state/checkout PATH="$JAVA_HOME/bin:$PATH" setpriv --reuid=nobody --regid=nogroup --clear-groups bash -c "exec $command" 2>agent.err &
agents[agent]=$! ports[agent]=10990
await is_ready agent
await_ticks agent 5
get agent /metrics >metrics.http
stop_agents
