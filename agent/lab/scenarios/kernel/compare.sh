#!/bin/bash
# compare.sh kubeadm|kind: builds the tree, runs the agent on it and leaves what it exported between dumps of the files that it read: dump.0,
# metrics.http and cadvisor.http, dump.1, snapshot.txt, dump.2.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"
build "$1"
start_agent agent
await is_ready agent
dump dump.0
expire_readings
get agent /metrics >metrics.http
get agent /metrics/cadvisor >cadvisor.http
dump dump.1
stop_agents
"${java[@]}" snapshot --pods.file="$pods_file" >snapshot.txt 2>snapshot.err || exit
dump dump.2
exit 0
