#!/usr/bin/env python3
"""Cluster API on a cluster of lab hosts: its own controllers, and a provider whose machines are the lab's Hetzner servers.

Usage:  cluster-api.py KUBECONFIG CLOUD   until it is ended; CLOUD is where hetzner.py answers: http://ADDRESS:PORT
Inputs: HCLOUD_TOKEN as for hetzner.py; LAB_CACHE as in lab/lib/settings.sh, with what "lab mirror-cluster-api" builds
Effect: the definitions, a Cluster "lab" and templates "workers" of the kinds KubeadmConfigTemplate and LabMachineTemplate in the
        namespace default of the cluster; the controllers run beside it, on this machine.

A LabMachineTemplate may say what goes wrong: spec.template.spec.fault, one of hetzner.py's.
"""

import base64
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import Request, urlopen

CACHE = Path(os.environ.get("LAB_CACHE", "/var/cache/kubeone-lab"))
PROGRAMS = CACHE / "build" / "cluster-api"
KUBECTL = next(iter(sorted((CACHE / "release").glob("v*/bin/linux/amd64/kubectl"))))
TOKEN = os.environ.get("HCLOUD_TOKEN", "lab-token")

INFRASTRUCTURE = "infrastructure.cluster.x-k8s.io"
MACHINES = f"/apis/{INFRASTRUCTURE}/v1"
FINALIZER = f"labmachine.{INFRASTRUCTURE}"

# Of what every node needs, and which version: that of the API server, which is newer than no machine that joins.
BECOME_A_NODE = """#!/usr/bin/env bash
set -euo pipefail
exec >>/var/log/become-a-node.log 2>&1
export DEBIAN_FRONTEND=noninteractive
endpoint=$(sed -n 's/^ *apiServerEndpoint: *//p' /run/kubeadm/kubeadm-join-config.yaml)
version=$(curl -fsSk "https://$endpoint/version" | sed -n 's/.*"gitVersion": "v\\(.*\\)".*/\\1/p')
kubernetes=https://pkgs.k8s.io/core:/stable:/v${version%.*}/deb/
docker=https://download.docker.com/linux/debian
install -d /etc/apt/keyrings
curl -fsSL "${kubernetes}Release.key" | gpg --batch --yes --dearmor -o /etc/apt/keyrings/kubernetes.gpg
curl -fsSL "$docker/gpg" | gpg --batch --yes --dearmor -o /etc/apt/keyrings/docker.gpg
echo "deb [signed-by=/etc/apt/keyrings/kubernetes.gpg] $kubernetes /" >/etc/apt/sources.list.d/kubernetes.list
echo "deb [signed-by=/etc/apt/keyrings/docker.gpg] $docker bookworm stable" >/etc/apt/sources.list.d/docker.list
apt-get update -qq
apt-get install -y -qq containerd.io "kubelet=$version-*" "kubeadm=$version-*"
printf 'overlay\\nbr_netfilter\\n' >/etc/modules-load.d/node.conf
modprobe -a overlay br_netfilter
printf 'net.ipv4.ip_forward=1\\nnet.bridge.bridge-nf-call-iptables=1\\nfs.inotify.max_user_instances=8192\\n' >/etc/sysctl.d/99-node.conf
sysctl -q --system
# The mirror has kubeadm's sandbox image, which can differ from containerd's default.
sandbox=$(kubeadm config images list --kubernetes-version "$version" | grep /pause:)
containerd config default |
  sed -e 's/SystemdCgroup = false/SystemdCgroup = true/' -e "s|registry.k8s.io/pause:[0-9.]*|$sandbox|" >/etc/containerd/config.toml
systemctl restart containerd
"""


def definition(kind):
    """Of a kind whose objects may say anything; the label tells Cluster API which of its contracts they keep."""
    plural = kind.lower() + "s"
    free = {"type": "object", "x-kubernetes-preserve-unknown-fields": True}
    return {
        "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
        "metadata": {"name": f"{plural}.{INFRASTRUCTURE}", "labels": {"cluster.x-k8s.io/v1beta2": "v1"}},
        "spec": {
            "group": INFRASTRUCTURE, "scope": "Namespaced",
            "names": {"kind": kind, "listKind": kind + "List", "plural": plural, "singular": kind.lower()},
            "versions": [{
                "name": "v1", "served": True, "storage": True, "subresources": {"status": {}},
                "schema": {"openAPIV3Schema": {"type": "object", "properties": {"spec": free, "status": free}}},
            }],
        },
    }


def thing(version, kind, name, **rest):
    labels = rest.pop("labels", {})
    return {"apiVersion": version, "kind": kind, "metadata": {"name": name, "namespace": "default", "labels": labels}, **rest}


def reference(kind, name):
    return {"apiGroup": INFRASTRUCTURE, "kind": kind, "name": name}


def objects(kubeconfig):
    """A cluster that is there already: who made its control plane is nobody's business."""
    settings = json.loads(kubectl(kubeconfig, "config", "view", "--raw", "-o", "json"))["clusters"][0]["cluster"]
    host, port = settings["server"].removeprefix("https://").rsplit(":", 1)
    of_cluster = {"cluster.x-k8s.io/cluster-name": "lab"}
    infrastructure = INFRASTRUCTURE + "/v1"
    return [
        thing("v1", "Secret", "lab-kubeconfig", labels=of_cluster, type="cluster.x-k8s.io/secret",
              stringData={"value": Path(kubeconfig).read_text()}),
        thing("v1", "Secret", "lab-ca", labels=of_cluster, type="cluster.x-k8s.io/secret",
              data={"tls.crt": settings["certificate-authority-data"], "tls.key": base64.b64encode(b"-").decode()}),
        thing(infrastructure, "LabCluster", "lab", spec={}),
        thing(infrastructure, "LabControlPlane", "lab", spec={}),
        thing("cluster.x-k8s.io/v1beta2", "Cluster", "lab", spec={
            "controlPlaneEndpoint": {"host": host, "port": int(port)},
            "infrastructureRef": reference("LabCluster", "lab"), "controlPlaneRef": reference("LabControlPlane", "lab"),
        }),
        thing(infrastructure, "LabMachineTemplate", "workers", spec={"template": {"spec": {}}}),
        thing("bootstrap.cluster.x-k8s.io/v1beta2", "KubeadmConfigTemplate", "workers", spec={"template": {"spec": {
            "files": [{"path": "/opt/lab/become-a-node", "permissions": "0755", "content": BECOME_A_NODE}],
            "preKubeadmCommands": ["/opt/lab/become-a-node"],
            "joinConfiguration": {"nodeRegistration": {"criSocket": "unix:///run/containerd/containerd.sock"}},
        }}}),
    ]


def kubectl(kubeconfig, *arguments, said=None):
    command = [KUBECTL, "--kubeconfig", kubeconfig, *arguments]
    return subprocess.run(command, input=said, stdout=subprocess.PIPE, text=True, check=True).stdout


def apply(kubeconfig, things):
    listed = {"apiVersion": "v1", "kind": "List", "items": things}
    kubectl(kubeconfig, "apply", "--server-side", "-f", "-", said=json.dumps(listed))


class Rest:
    """JSON over HTTP."""

    def __init__(self, base, **headers):
        self.base, self.headers = base, headers

    def ask(self, method, path, body=None, kind="application/json"):
        data = None if body is None else json.dumps(body).encode()
        request = Request(self.base + path, data, {"Content-Type": kind, **self.headers}, method=method)
        with urlopen(request, timeout=20) as answer:
            text = answer.read()
        return json.loads(text) if text else {}

    def patch(self, thing, change, status=False):
        metadata = thing["metadata"]
        path = f"{MACHINES}/namespaces/{metadata['namespace']}/labmachines/{metadata['name']}"
        return self.ask("PATCH", path + ("/status" if status else ""), change, "application/merge-patch+json")


class Provider:
    """Makes a server of each LabMachine when what it starts with is written, and takes it away with it."""

    def __init__(self, cluster, cloud):
        self.cluster, self.cloud = cluster, cloud

    def look(self):
        servers = {each["name"]: each for each in self.cloud.ask("GET", "/v1/servers")["servers"]}
        for machine in self.cluster.ask("GET", MACHINES + "/labmachines")["items"]:
            server = servers.get(machine["metadata"]["name"])
            if "deletionTimestamp" in machine["metadata"]:
                self.remove(machine, server)
            elif not machine["spec"].get("providerID"):
                self.make(machine, server)
            else:
                self.name_node(machine)

    def remove(self, machine, server):
        if server is None:
            self.cluster.patch(machine, {"metadata": {"finalizers": None}})
        elif server["status"] != "deleting":
            self.cloud.ask("DELETE", f"/v1/servers/{server['id']}")

    def make(self, machine, server):
        if server is None:
            data = self.start_data(machine)
            if data:
                self.order(machine, data)
        elif server["status"] == "running":
            address = server["public_net"]["ipv4"]["ip"]
            ready = condition("True", "Running", "")
            self.cluster.patch(machine, {"status": {
                "initialization": {"provisioned": True}, "addresses": [{"type": "InternalIP", "address": address}],
                "conditions": [ready],
            }}, status=True)
            self.cluster.patch(machine, {"spec": {"providerID": f"lab://{server['id']}"}})

    def start_data(self, machine):
        owner = next((each for each in machine["metadata"].get("ownerReferences", []) if each["kind"] == "Machine"), None)
        if owner is None:
            return None
        namespace = machine["metadata"]["namespace"]
        path = f"/apis/cluster.x-k8s.io/v1beta2/namespaces/{namespace}/machines/{owner['name']}"
        name = self.cluster.ask("GET", path)["spec"]["bootstrap"].get("dataSecretName")
        if not name:
            return None
        secret = self.cluster.ask("GET", f"/api/v1/namespaces/{namespace}/secrets/{name}")
        return base64.b64decode(secret["data"]["value"]).decode()

    def order(self, machine, data):
        self.cluster.patch(machine, {"metadata": {"finalizers": [FINALIZER]}})
        fault = machine["spec"].get("fault", "")
        wanted = {"name": machine["metadata"]["name"], "server_type": "cx22", "image": "ubuntu-24.04", "user_data": data,
                  "labels": {"lab-fault": fault}}
        try:
            self.cloud.ask("POST", "/v1/servers", wanted)
        except HTTPError as refused:
            message = json.loads(refused.read())["error"]["message"]
            self.cluster.patch(
                machine, {"status": {"conditions": [condition("False", "ServerRefused", message)]}}, status=True)

    def name_node(self, machine):
        """As a cloud controller manager does: Cluster API finds the node of a machine by it."""
        path = f"/api/v1/nodes/{machine['metadata']['name']}"
        try:
            if not self.cluster.ask("GET", path)["spec"].get("providerID"):
                change = {"spec": {"providerID": machine["spec"]["providerID"]}}
                self.cluster.ask("PATCH", path, change, "application/merge-patch+json")
        except HTTPError as error:
            if error.code != 404:
                raise


def condition(status, reason, message):
    now = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
    return {"type": "Ready", "status": status, "reason": reason, "message": message, "lastTransitionTime": now}


def start_controllers(kubeconfig, work):
    certificate = ["-keyout", work / "tls.key", "-out", work / "tls.crt"]
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=lab", *certificate],
                   stderr=subprocess.DEVNULL, check=True)
    return [
        subprocess.Popen([
            PROGRAMS / program, f"--kubeconfig={kubeconfig}", "--skip-crd-migration-phases=StorageVersionMigration,CleanupManagedFields",
            f"--webhook-cert-dir={work}", f"--webhook-port={port}", f"--health-addr=127.0.0.1:{port + 1}",
            f"--diagnostics-address=127.0.0.1:{port + 2}", "--insecure-diagnostics",
        ])
        for program, port in (("manager", 19443), ("kubeadm-bootstrap", 19453))
    ]


def prepare(kubeconfig):
    kubectl(kubeconfig, "apply", "--server-side", "-f", str(PROGRAMS / "definitions"))
    names = kubectl(kubeconfig, "get", "-f", str(PROGRAMS / "definitions"), "-o", "name").split()
    kubectl(kubeconfig, "label", "--overwrite", *names, "cluster.x-k8s.io/v1beta2=v1beta2")
    kinds = [definition(kind) for kind in ("LabCluster", "LabControlPlane", "LabMachine", "LabMachineTemplate")]
    apply(kubeconfig, kinds)
    names += [f"customresourcedefinition.apiextensions.k8s.io/{kind['metadata']['name']}" for kind in kinds]
    kubectl(kubeconfig, "wait", "--for=condition=Established", "--timeout=60s", *names)
    apply(kubeconfig, objects(kubeconfig))
    done = {"status": {"initialization": {"provisioned": True, "controlPlaneInitialized": True}, "externalManagedControlPlane": True}}
    for kind in ("labcluster", "labcontrolplane"):
        kubectl(kubeconfig, "patch", kind, "lab", "--subresource=status", "--type=merge", "-p", json.dumps(done))


def main():
    kubeconfig, cloud = sys.argv[1:]
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
    prepare(kubeconfig)
    with tempfile.TemporaryDirectory() as work:
        started = start_controllers(kubeconfig, Path(work))
        proxy = subprocess.Popen([KUBECTL, "--kubeconfig", kubeconfig, "proxy", "--port=0"], stdout=subprocess.PIPE, text=True)
        started.append(proxy)
        try:
            address = proxy.stdout.readline().split()[-1]
            provider = Provider(Rest(f"http://{address}"), Rest(cloud, Authorization=f"Bearer {TOKEN}"))
            print("Cluster API runs", flush=True)
            while all(process.poll() is None for process in started):
                try:
                    provider.look()
                except OSError as error:  # a control plane that is being upgraded
                    print(f"asked again: {error}", flush=True)
                time.sleep(2)
            sys.exit("a controller has ended")
        finally:
            for process in started:
                process.terminate()
                process.wait()


main()
