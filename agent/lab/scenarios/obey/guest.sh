#!/bin/bash
# guest.sh SHARE: runs throttled and OOM-killed programs, and sets what Alertmanager's messages say. The Guaranteed ones are resized in place.
# ObedientUserLiveTest reads SHARE/out:
#
#   messages   each line of a Slack message that names a workload, after its time and that workload
#   values     the time, the workload and the value of each change
#   latencies  the time and the seconds of each request
#   metrics    the last scrape
#   pods       the last pods
set -eu
share=$1 out=$1/out
cd "$share/../../../.." # the repository
. agent/lab/scenarios/cluster/api.sh

deployment() { # NAME RESOURCES SCRIPT
  jq -n --arg name "$1" --argjson resources "$2" --arg script "$3" '{apiVersion: "apps/v1", kind: "Deployment", metadata: {$name},
    spec: {strategy: {type: "Recreate"}, selector: {matchLabels: {app: $name}}, template: {metadata: {labels: {app: $name}}, spec: {hostNetwork: true,
      terminationGracePeriodSeconds: 1, containers: [{name: "main", image: "lab/box:1", command: ["sh", "-c", $script], $resources}]}}}}' |
    kubectl create -n lab -f -
}
change() { # NAME RESOURCES
  local spec='{"spec": {"containers": [{"name": "main", "resources": '$2'}]}}'
  if [[ $1 == keeper || $1 == ticker ]]; then
    kubectl patch -n lab "$(kubectl get pod -n lab -l "app=$1" -o name)" --subresource resize -p "$spec"
  else
    kubectl patch -n lab "deploy/$1" -p '{"spec": {"template": '"$spec"'}}'
  fi
}
find_agent() { agent=$(api observing/pods | jq -re '.items[].status | select(.containerStatuses[0].ready) | .podIP'); }

cat >/run/receive <<END
#!/bin/bash
while read -r name value && [[ \$name != \$'\r' ]]; do [[ \$name != Content-Length: ]] || length=\${value%?}; done
head -c "\$length" | jq -r '.attachments[0] | .title + " " + .text | splits("\n") | "\(now | floor) \(capture(" lab/(?<name>[a-z]+)").name) \(.)"' >>$out/messages
printf 'HTTP/1.1 200 OK\r\nContent-Length: 2\r\nConnection: close\r\n\r\nok'
END
chmod +x /run/receive
touch "$out/messages" "$out/values"
socat TCP-LISTEN:9099,bind=127.0.0.1,reuseaddr,fork EXEC:/run/receive &

await create '' '{apiVersion: v1, kind: Namespace, metadata: {name: lab}}' >/dev/null
helm install agents deploy/chart --namespace observing --create-namespace --set metrics.profile=essential >/dev/null
await find_agent

sed 's|https://chat.example.com|http://127.0.0.1:9099|' deploy/rules/alertmanager.yaml >/run/alertmanager.yaml
cp deploy/rules/kubepods.tmpl /run/
echo 'global: {pagerduty_url: "http://127.0.0.1:9099/pagerduty"}' >>/run/alertmanager.yaml
ln -s /host/usr/share/prometheus /usr/share/ # Debian's Alertmanager has its templates there
/host/usr/bin/prometheus-alertmanager --config.file=/run/alertmanager.yaml --storage.path=/run/alertmanager --cluster.listen-address= \
  --web.listen-address=127.0.0.1:9093 >"$out/alertmanager.log" 2>&1 &
cat >/run/prometheus.yaml <<END
global: {scrape_interval: 30s, scrape_timeout: 25s, evaluation_interval: 30s}
rule_files: ["$PWD/deploy/rules/workloads.rules.yaml"]
alerting: {alertmanagers: [{static_configs: [{targets: ["127.0.0.1:9093"]}]}]}
scrape_configs: [{job_name: kubepods-exporter, honor_labels: true, static_configs: [{targets: ["$agent:10990"]}]}]
END
prometheus --config.file=/run/prometheus.yaml --storage.tsdb.path=/run/prometheus >"$out/prometheus.log" 2>&1 &

deployment loader '{"limits": {"memory": "32Mi"}}' 'sleep 5; dd if=/dev/zero of=/dev/null bs=160M count=1 && sleep 9999'
# The node has 800m for all requests, also for those after a raise.
deployment keeper '{"limits": {"cpu": "50m", "memory": "48Mi"}}' 'sleep 5; dd if=/dev/zero of=/dev/null bs=64M count=1 && sleep 9999'
deployment ticker '{"limits": {"cpu": "140m", "memory": "32Mi"}}' 'while sleep 10; do i=0; while [ $i -lt 4000 ]; do i=$((i + 1)); done; done'
deployment web '{"requests": {"cpu": "100m"}, "limits": {"cpu": "200m"}}' \
  "mkdir -p /tmp/cgi-bin && cd /tmp && printf '#!/bin/sh\necho\nseq 15000 | gzip\n' >cgi-bin/page && chmod +x cgi-bin/page && exec httpd -f -p 9001"
await curl -sf -o /dev/null localhost:9001/cgi-bin/page
curl -s --rate 6/m -w '%{stderr}%{time_total}\n' 'localhost:9001/cgi-bin/page?[1-9999]' 2>&1 >/dev/null |
  while read -r seconds; do echo "$EPOCHSECONDS $seconds" >>"$out/latencies"; done &

# An alert about a new pod's throttling takes a quarter of an hour.
changed=$EPOCHSECONDS
while ((EPOCHSECONDS - changed < 18 * 60)); do
  sleep 10
  while read -r workload resource value also; do
    ! grep -q " $workload $value$" "$out/values" || continue
    change "$workload" "$(jq -nc --arg key "$resource" --arg value "$value" --arg also "$also" \
      '{limits: {($key): $value}} + if $also == "" then {} else {requests: {($key): $value}} end')"
    changed=$EPOCHSECONDS
    echo "$changed $workload $value" >>"$out/values"
  done < <(sed -En 's/^[0-9]+ (\w+) .*Raise limits\.(\w+)( and requests\.\w+)? to (\w+).*/\1 \2 \4\3/p' "$out/messages")
done
curl -sf "$agent:10990/metrics" >"$out/metrics"
api lab/pods >"$out/pods"
