"""growth.py [CHECKOUT]: times explain for a Deployment with 1,000 and with 10,000 failing pods. Fails above twelve times the CPU.

Machines differ, so each CPU time is also given as a ratio to that of `kubectl get pods -o json` for the same pods.
Needs etcd, kube-apiserver, kubectl and openssl in the PATH.
"""

import sys
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import objects
from benchmark import OWN, Benchmark
from cluster import Cluster

SIZES = 1_000, 10_000
MAX_GROWTH = 12
REFUSAL = "0/3 nodes are available: 3 Insufficient memory."
EVICTION = "The node was low on resource: memory."
# The status of such a pod, the reason and the message of its Event, and a word of the answer.
STATES = {
    "evicted": (lambda pod: {"phase": "Failed", "reason": "Evicted", "message": EVICTION}, "Evicted", EVICTION, "evicted"),
    "crashing": (lambda pod: {"phase": "Running", "containerStatuses": [objects.container_status(pod, "web", "Error")]},
                 "BackOff", "Back-off restarting failed container web", "CrashLoopBackOff"),
    "pending": (lambda pod: {"phase": "Pending", "conditions": [
        {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": REFUSAL, "lastTransitionTime": objects.ago(600)}]},
                "FailedScheduling", REFUSAL, "no node fits"),
}


def add_failing_rollout(cluster, state, count):
    """The old revision has a tenth as many pods, which are healthy."""
    namespace = f"{state}-{count}"
    status, reason, message, _ = STATES[state]
    apps, core = f"/apis/apps/v1/namespaces/{namespace}", f"/api/v1/namespaces/{namespace}"
    cluster.create("/api/v1/namespaces", {"metadata": {"name": namespace}})
    objects.add_deployment(cluster, namespace, [f"web-5d5d5d5d-{i:05}" for i in range(count // 10)])
    deployment = cluster.send("GET", apps + "/deployments/web")
    labels = {"app": "web", "pod-template-hash": "6f6f6f6f"}
    spec = {"containers": [objects.container("web", "512Mi")]}
    replica_set = cluster.create(apps + "/replicasets", {
        "metadata": {"name": "web-6f6f6f6f", "labels": labels, "ownerReferences": objects.owned_by(deployment),
                     "annotations": {"deployment.kubernetes.io/revision": "2"}},
        "spec": {"replicas": count, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": spec}}})

    def add(number):
        name = f"web-6f6f6f6f-{number:05}"
        node = {} if state == "pending" else {"nodeName": f"node-{number % objects.NODES}"}
        metadata = {"name": name, "labels": labels, "ownerReferences": objects.owned_by(replica_set)}
        pod = cluster.create(core + "/pods", {"metadata": metadata, "spec": {**spec, **node}}, status(name))
        cluster.create(core + "/events", {
            "metadata": {"name": name + ".1"}, "type": "Warning", "reason": reason, "message": message,
            "involvedObject": {"kind": "Pod", "namespace": namespace, "name": name, "uid": pod["metadata"]["uid"]},
            "firstTimestamp": objects.ago(60), "lastTimestamp": objects.ago(60)})

    with ThreadPoolExecutor(4) as threads:
        list(threads.map(add, range(count)))
    return namespace


def main(checkout=OWN):
    with tempfile.TemporaryDirectory() as directory:
        cluster = Cluster(Path(directory))
        try:
            benchmark = Benchmark(cluster, None)
            cluster.start()
            objects.add_nodes(cluster, cluster.kubelet(1), 1)
            worst = 0
            for state, (*_, expected) in STATES.items():
                scopes = [f"-n {add_failing_rollout(cluster, state, size)}" for size in SIZES]
                commands = [f"kubepods explain deploy/web --no-agents {scope}" for scope in scopes]
                small, large = (min(benchmark.run(Path(checkout).resolve(), each, benchmark.near, expected)[1] for _ in range(2)) for each in commands)
                worst = max(worst, large / small)
                print(f"{state:10} {small:5.1f} and {large:5.1f} CPU s: {large / small:4.1f} times", flush=True)
                for size, scope, cpu in zip(SIZES, scopes, (small, large)):
                    print(f"  {size:,} pods: {cpu / benchmark.kubectl_cpu(scope, runs=3):.1f} times the CPU of kubectl get pods -o json", flush=True)
            sys.exit(worst > MAX_GROWTH)
        finally:
            cluster.stop()


if __name__ == "__main__":
    main(*sys.argv[1:])
