# Sourced in the guest, after tree.sh. Starts agents and talks to them. Needs $JAVA_HOME, $JAR (the agent) and $ARCHIVE (the class data of
# its JVM, which halves the time to start). The logs are NAME.out and NAME.err in the current directory.

java=("$JAVA_HOME/bin/java" -Xlog:disable -XX:SharedArchiveFile="$ARCHIVE" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar "$JAR")
agent_flags=()
pods_file=$guest/pods.json
declare -A agents=() ports=()

# start_agent NAME [COMMAND-PREFIX ...]: in the background, its pid in ${agents[NAME]}. The kernel never kills it for its memory.
start_agent() {
  local name=$1
  shift
  [[ ${ports[$name]-} ]] || ports[$name]=$((10990 + ${#ports[@]}))
  (
    echo -1000 >/proc/self/oom_score_adj
    exec "$@" "${java[@]}" --pods.file="$pods_file" --web.listen-address=127.0.0.1:"${ports[$name]}" "${agent_flags[@]}"
  ) >>"$name.out" 2>>"$name.err" &
  agents[$name]=$!
}

is_ready() {
  kill -0 "${agents[$1]}" 2>/dev/null || { echo "kernel lab: the agent $1 has ended:" >&2; cat "$1.err" >&2; exit 1; }
  [[ $(<"$1.err") == *" serves "* ]] && get "$1" /readyz | grep -q '^HTTP/1.1 200 '
}

# get NAME TARGET: the whole response, head and body. A fresh machine has no curl.
get() (
  exec 3<>/dev/tcp/127.0.0.1/"${ports[$1]}" || exit
  printf 'GET %s HTTP/1.1\r\nHost: node\r\nAccept: text/plain\r\nConnection: close\r\n\r\n' "$2" >&3
  cat <&3
)

# Scrapes within a second get the same readings. After this, the next scrape reads the files again.
expire_readings() { sleep 1.1; }

# await_ticks NAME COUNT: until the agent has looked at the node so many times more.
await_ticks() {
  local begin
  begin=$(ticks "$1")
  until (($(ticks "$1") >= begin + $2)); do sleep 1; done
}
ticks() { get "$1" /metrics | tr -d '\r' | sed -n 's/^kubepods_agent_scan_duration_seconds_count \([0-9]*\).*/\1/p'; }

# has_logged COUNT TEXT: whether the log of every agent has so many lines with the text.
has_logged() {
  local name
  for name in "${!agents[@]}"; do (($(grep -cF -- "$2" "$name.err") >= $1)) || return; done
}

stop_agents() {
  kill "${agents[@]}"
  wait "${agents[@]}"
}
