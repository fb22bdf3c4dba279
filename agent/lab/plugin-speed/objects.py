"""The objects that controllers and kubelets would write."""

import hashlib
import time

START = time.time()
NODES = 3


def ago(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(START - seconds))


def add_nodes(cluster, kubelet_port, agent_port):
    for node in range(NODES):
        cluster.create("/api/v1/nodes", {"metadata": {"name": f"node-{node}"}}, {
            "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
            "daemonEndpoints": {"kubeletEndpoint": {"Port": kubelet_port}},
            "allocatable": {"cpu": "16", "memory": "64Gi"},
            "conditions": [{"type": "Ready", "status": "True"}]})
        cluster.create("/api/v1/namespaces/default/pods", {
            "metadata": {"name": f"agent-{node}", "labels": {"kubepods-exporter/agent": "true"}},
            "spec": {"nodeName": f"node-{node}", "volumes": [{"name": "cgroups", "hostPath": {"path": "/sys/fs/cgroup"}}],
                     "containers": [{"name": "exporter", "image": "agent", "ports": [{"containerPort": agent_port}]}]},
        }, {"phase": "Running"})


def container(name, memory):
    probe = {"httpGet": {"path": "/healthz", "port": "http"}}
    return {"name": name, "image": f"example.com/{name}:1", "ports": [{"name": "http", "containerPort": 8080}], "readinessProbe": probe,
            "env": [{"name": f"SETTING_{i}", "value": f"http://{name}-{i}.example.com"} for i in range(24)],
            "resources": {"requests": {"cpu": "100m", "memory": "64Mi"}, "limits": {"memory": memory}}}


def container_status(pod, name, reason):
    instance = "containerd://" + hashlib.sha256((pod + name).encode()).hexdigest()
    status = {"name": name, "image": name, "imageID": name, "containerID": instance, "ready": not reason, "started": not reason}
    if not reason:
        return {**status, "state": {"running": {"startedAt": ago(600)}}}
    end = {"reason": reason, "exitCode": 1 if reason == "Error" else 137, "startedAt": ago(40), "finishedAt": ago(30), "containerID": instance}
    return {**status, "restartCount": 5, "state": {"waiting": {"reason": "CrashLoopBackOff"}}, "lastState": {"terminated": end}}


def owned_by(owner):
    return [{"apiVersion": "apps/v1", "kind": owner["kind"], "name": owner["metadata"]["name"], "uid": owner["metadata"]["uid"], "controller": True}]


def add_deployment(cluster, namespace, pods, reason="", memory="256Mi"):
    """Takes its name from those of the pods. With a reason, their first container is in a crash loop. Returns the pods."""
    name, revision, _ = pods[0].rsplit("-", 2)
    apps, core = f"/apis/apps/v1/namespaces/{namespace}", f"/api/v1/namespaces/{namespace}"
    labels = {"app": name, "pod-template-hash": revision}
    pod_spec = {"containers": [container(name, memory), container("proxy", "128Mi")]}
    spec = {"replicas": len(pods), "selector": {"matchLabels": {"app": name}}, "template": {"metadata": {"labels": labels}, "spec": pod_spec}}
    status = {"observedGeneration": 1, "replicas": len(pods), "updatedReplicas": len(pods), "readyReplicas": 0 if reason else len(pods)}
    deployment = cluster.create(apps + "/deployments", {"metadata": {"name": name}, "spec": spec}, status)
    replica_set = cluster.create(apps + "/replicasets", {"spec": spec, "metadata": {
        "name": f"{name}-{revision}", "labels": labels, "ownerReferences": owned_by(deployment), "annotations": {"deployment.kubernetes.io/revision": "1"}}})
    cluster.create(core + "/services", {"metadata": {"name": name}, "spec": {"selector": {"app": name}, "ports": [{"port": 8080}]}})
    conditions = [{"type": kind, "status": str(not (reason and kind.endswith("Ready"))), "lastTransitionTime": ago(30)}
                  for kind in ("PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled")]
    return [
        cluster.create(
            core + "/pods",
            {"metadata": {"name": pod, "labels": labels, "ownerReferences": owned_by(replica_set)}, "spec": {**pod_spec, "nodeName": f"node-{i % NODES}"}},
            {"phase": "Running", "conditions": conditions, "containerStatuses": [container_status(pod, name, reason), container_status(pod, "proxy", "")]})["metadata"]
        for i, pod in enumerate(pods)]


def add_events(cluster, pod):
    for reason in "Scheduled", "Pulled", "Created", "Started":
        cluster.create(f"/api/v1/namespaces/{pod['namespace']}/events", {
            "metadata": {"name": f"{pod['name']}.{reason.lower()}"}, "type": "Normal", "reason": reason, "message": reason + " container",
            "involvedObject": {"kind": "Pod", "namespace": pod["namespace"], "name": pod["name"], "uid": pod["uid"]},
            "firstTimestamp": ago(600), "lastTimestamp": ago(600)})
