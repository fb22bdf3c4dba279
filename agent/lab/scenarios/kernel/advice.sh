#!/bin/bash
# advice.sh SECONDS ROUNDS SEARCHES PROGRAM ...: runs each program without limits, and then ROUNDS times with what it needed in the run before.
# Each run is a new pod with an empty page cache, and works for SECONDS after a warm-up. Each of the SEARCHES then halves the interval in which
# the smallest good memory limit is. Leaves runs.tsv, whose columns KernelLabAdviceLiveTest names.
set -u
. "$(dirname "$0")/tree.sh"
. "$guest/agent.sh"

seconds=$1 rounds=$2 searches=$3
shift 3
data=/run/data
postgres=(setpriv --reuid postgres --regid postgres --clear-groups env -C / PATH=/usr/lib/postgresql/15/bin PGHOST=127.0.0.1)
fetch() { curl -fsS --noproxy '*' -m 60 "$1"; }

# Each program has: prepare, which writes its files and sets its command; ready; and work, which is a client outside its cgroup.
postgres_prepare() {
  install -d -o postgres $data/pg
  "${postgres[@]}" initdb -N -A trust $data/pg
  "${postgres[@]}" postgres --single -F -D $data/pg <<<"create table t as select i, repeat('x', 1000) from generate_series(1, 140000) i
    create index on t (i)
    vacuum analyze"
  command=("${postgres[@]}" postgres -D "$data/pg" -k '')
}
postgres_ready() { "${postgres[@]}" pg_isready; }
postgres_work() { "${postgres[@]}" psql -c 'set enable_seqscan = off; set jit = off; select sum(octet_length(repeat)) from t where i > 0'; }

redis_prepare() {
  command=(redis-server --bind 127.0.0.1 --dir "$data" --save '' --enable-debug-command local)
  "${command[@]}" &
  await redis_ready
  redis-cli debug populate 120000 key 1000
  redis-cli shutdown save
  wait $!
}
redis_ready() { [[ $(redis-cli ping) == PONG ]]; }
redis_work() { redis-benchmark -q -t set,get -n 2000 -r 2000 -d 1000 -P 50 -c 2; }

# Each snapshot replaces the one before. The data takes about 125 MiB, in memory and on the disk.
snapshots_prepare() { command=(redis-server --bind 127.0.0.1 --dir "$data" --save '' --rdbcompression no --enable-debug-command local); }
snapshots_ready() { redis_ready && redis-cli debug populate 120000 key 1000; }
# Not bgsave: in user-mode Linux, a child has a page fault for each page that it only reads (126 MiB here, 0.4 MiB on x86-64). The agent must
# count the page faults between two samples as a possible peak, so its advice would depend on the machine's speed.
snapshots_work() { redis-cli save; }

nginx_prepare() {
  mkdir $data/www
  head -c 120M /dev/zero | split -d -b 4M - $data/www/
  echo "daemon off; pid /run/nginx.pid; events {} http { access_log off; sendfile on; server { listen 127.0.0.1:80; root $data/www; } }" >$data/nginx.conf
  touch $data/www/ready
  command=(nginx -c "$data/nginx.conf")
}
nginx_ready() { fetch http://127.0.0.1/ready; }
nginx_work() { fetch 'http://127.0.0.1/[00-29]' >/dev/null; }

prometheus_prepare() {
  mkdir $data/target
  seq -f 'requests_total{path="/%g"} 1' 40000 >$data/target/metrics
  busybox httpd -p 127.0.0.1:8000 -h $data/target
  echo 'scrape_configs: [{job_name: a, scrape_interval: 5s, static_configs: [{targets: ["127.0.0.1:8000"]}]}]' >$data/prometheus.yml
  command=(sh -c "rm -rf $data/tsdb; exec prometheus --config.file=$data/prometheus.yml --storage.tsdb.path=$data/tsdb --web.listen-address=127.0.0.1:9090")
}
prometheus_ready() { fetch http://127.0.0.1:9090/-/ready; }
prometheus_work() {
  until has_ended || fetch 'http://127.0.0.1:9090/api/v1/query?query=sum(requests_total)' | grep '"40000"'; do sleep 1; done # its first scrape
}

# Under another name, so that only its threads show what it is.
jvm_prepare() {
  ln -s "$JAVA_HOME/bin/java" $data/launcher
  command=(tini -s -- "$data/launcher" -cp "$guest/../../target/test-classes" io.kubepods.lab.kernel.KernelLabJvm "$state/ready")
}
jvm_ready() { [[ -e $state/ready ]]; }
jvm_work() { :; }

memcached_prepare() { command=(memcached -u nobody -l 127.0.0.1 -m 150); }
memcached_ready() { (: <>/dev/tcp/127.0.0.1/11211); }
memcached_work() { perl -e 'print "set k", rand, " 0 0 50000 noreply\r\n", "x" x 50000, "\r\n" for 1 .. 1200' >/dev/tcp/127.0.0.1/11211; }

sqlite_prepare() {
  sqlite3 $data/db 'create table t as select zeroblob(1000) b from generate_series(1, 130000)'
  command=(sh -c "{ echo 'pragma mmap_size = 1000000000;'; while echo '.once $state/ready
select sum(length(b)) from t;'; do sleep 2; done; } | sqlite3 $data/db")
}
sqlite_ready() { [[ -s $state/ready ]]; }
sqlite_work() { :; }

dd_prepare() {
  truncate -s 400M $data/large
  command=(sh -c "dd if=$data/large of=/dev/null bs=1M && touch $state/ready && exec sleep infinity")
}
dd_ready() { [[ -e $state/ready ]]; }
dd_work() { :; }

# Reuses 150 MiB after MADV_FREE (8), as allocators do. The system calls of x86-64 are mmap (9), madvise (28) and read (0).
lazy_prepare() {
  command=(perl -e 'open my $zero, "<", "/dev/zero"; my $size = 150 << 20; my $at = syscall 9, 0, $size, 3, 0x22, -1, 0;
    syscall 0, fileno $zero, $at, $size; syscall 28, $at, $size, 8; syscall 0, fileno $zero, $at, $size; open my $ready, ">", shift; sleep' "$state/ready")
}
lazy_ready() { [[ -e $state/ready ]]; }
lazy_work() { :; }

# key FILE KEY: a number of the container's flat-keyed file.
key() { awk -v key="$2" '$1 == key { print $2 }' "/sys/fs/cgroup/$container/$1"; }
has_ended() { says "$container" cgroup.events 'populated 0*'; }
micros() { echo "${EPOCHREALTIME/./}"; }
work() {
  has_ended || "${program}_work" || failed=1
  get agent /metrics >metrics.http
  sleep 1
}

# A program whose own code does not fit may read it again for ever, without an OOM kill. Ends it after 128 MiB, or after 10 MiB and a minute.
end_thrashing() {
  local begin=$SECONDS
  while sleep 3; do
    (($(key memory.stat workingset_refault_file) < (SECONDS - begin < 60 ? 32768 : 2560))) || put "$container" cgroup.kill=1
  done
}

# need FAMILY FACTOR: 0 if it is withheld.
need() {
  awk -v family="kubepods_container_$1{" -v factor="$2" 'index($0, family) == 1 { n = $NF } END { printf "%.0f", n * factor }' metrics.http
}

# run ROUND CPU-REQUEST CPU-LIMIT MEMORY-REQUEST MEMORY-LIMIT: in thousandths of a core and MiB; a limit of 0 is none. Sets $needs and $good.
number=0
run() {
  local uid id pod begin start held refaults kills guard failed=0
  printf -v uid '11111111-2222-4333-8444-%012d' $((++number))
  printf -v id '%064d' $number
  pod=$slice/kubepods-burstable-pod${uid//-/_}.slice container=$pod/cri-containerd-$id.scope
  cat >$state/next <<END
{"kind": "List", "items": [{"kind": "Pod", "metadata": {"namespace": "lab", "name": "$program-$number", "uid": "$uid"},
 "spec": {"containers": [{"name": "c", "resources": {"requests": {"cpu": "$2m", "memory": "$4Mi"}, "limits": {"cpu": "$3m", "memory": "$5Mi"}}}]},
 "status": {"containerStatuses": [{"name": "c", "containerID": "containerd://$id"}]}}]}
END
  mv $state/next "$pods_file"
  rm -f $state/ready
  sync
  echo 3 >/proc/sys/vm/drop_caches
  mkdir "/sys/fs/cgroup/$pod"
  inner "$pod"
  mkdir "/sys/fs/cgroup/$container"
  put "$container" memory.oom.group=1
  ((!$3)) || put "$container" cpu.max="$(($3 * 100)) 100000"
  ((!$5)) || put "$container" memory.max="$5M"

  end_thrashing &
  guard=$!
  begin=$(micros)
  run_shared "$container" 900 "${command[@]}"
  until has_ended || "${program}_ready"; do sleep 0.1; done
  start=$(($(micros) - begin))
  held=$(($(key cpu.stat throttled_usec) + $(sed -n 's/^some.*=//p' "/sys/fs/cgroup/$container/memory.pressure")))
  work
  work
  refaults=$(key memory.stat workingset_refault_file) begin=$SECONDS
  until has_ended || ((SECONDS - begin > seconds)); do work; done
  until has_ended || (($(need memory_recommended_request_bytes 1))) || grep -q 'withheld{.*requests.memory' metrics.http; do work; done
  refaults=$((($(key memory.stat workingset_refault_file) - refaults) / 256)) kills=$(key memory.events oom_kill)
  ! has_ended || failed=1
  good=$((!failed && !kills && refaults < 5))
  needs=("$(need cpu_recommended_request_cores 1000)" "$(need cpu_recommended_limit_cores 1000)"
    $(($(need memory_recommended_request_bytes 1) >> 20)) $(($(need memory_recommended_limit_bytes 1) >> 20)))
  echo "$program $1 $5 $good $kills $refaults $start $held ${needs[*]} $(grep -c 'withheld{.*heap_follows_limit' metrics.http)" | tr ' ' '\t' >>runs.tsv

  kill $guard
  put "$container" cgroup.kill=1
  await has_ended
  rmdir "/sys/fs/cgroup/$container" "/sys/fs/cgroup/$pod"
}

# The machine's files lose their page cache when they are closed, so the programs get a disk.
mkdir $data
fallocate -l 640M /run/disk
mkfs.ext4 -q -b 4096 -E nodiscard /run/disk
mount -o loop /run/disk $data || exit

slice=kubepods.slice/kubepods-burstable.slice
mkdir -p /sys/fs/cgroup/$slice
inner kubepods.slice $slice
pods_file=$state/pods.json
echo '{"kind": "List", "items": []}' >$pods_file
JAVA_TOOL_OPTIONS=-Dkubepods.advice.seconds=$seconds start_agent agent
await is_ready agent

for program; do
  {
    "${program}_prepare"
    needs=(500 0 1024 0)
    for ((round = 0; round <= rounds; round++)); do run $round "${needs[@]}"; done
    low=$((needs[3] / 2)) high=${needs[3]}
    for ((round = 0; high && round < searches; round++)); do
      limit=$(((low + high) / 2))
      run -1 500 0 $limit $limit
      if ((good)); then high=$limit; else low=$limit; fi
    done
    rm -rf "${data:?}"/*
  } >"$program.log" 2>&1
done
stop_agents
exit 0
