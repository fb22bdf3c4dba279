#!/bin/bash
# guest.sh SHARE: installs the chart by the README, and sends requests to two web servers. One has too low a CPU limit for them.
# DelayLiveTest reads SHARE/out:
#
#   NAME.seconds   how long each request to that server took
#   rate.json      Prometheus' answer to the README's query
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh
. agent/lab/scenarios/cluster/monitoring.sh
COMMIT=$(sed -n 's/^appVersion: //p' deploy/chart/Chart.yaml)
export REGISTRY='' COMMIT

# It has a static page, and a page for which it starts a shell.
run_server() { # NAME PORT CPU
  local script='mkdir -p /tmp/cgi-bin; printf "#!/bin/sh\necho; seq 5000 | md5sum" >/tmp/cgi-bin/sum; chmod +x /tmp/cgi-bin/sum; echo ok >/tmp/index.html; exec httpd -f -h /tmp -p '$2
  await create lab/pods "{apiVersion: v1, kind: Pod, metadata: {name: $1}, spec: {hostNetwork: true, volumes: [{name: tmp, emptyDir: {}}], containers: [
    {name: main, image: 'lab/box:1', command: [sh, -c, '$script'], ports: [{containerPort: $2}], resources: {limits: {cpu: $3}},
     volumeMounts: [{name: tmp, mountPath: /tmp}]}]}}" >/dev/null
  await curl -sf -o /dev/null "localhost:$2/"
}

# It does not wait for answers.
send_requests() { # NAME ADDRESS
  while sleep 1; do curl -s -m 30 -o /dev/null -w '%{time_total}\n' "$2" >>"$out/$1.seconds" & done
}

add_stack
bash -e "$share/readme.sh"
await has_new_agent
start_prometheus
await has_series kubepods_agent_build_info
run_server healthy 8081 700m
run_server overloaded 8082 10m

send_requests healthy localhost:8081/ &
clients=($!)
send_requests overloaded localhost:8082/cgi-bin/sum &
clients+=($!)
await has_series "timestamp(kubepods_agent_build_info) > $EPOCHSECONDS + 340" # the query's range, and a scrape
query "$(<"$share/query")" >"$out/rate.json"
kill "${clients[@]}"
