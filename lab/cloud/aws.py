"""Emulates AWS for one cluster: moto serves the API, each instance is a lab host, and HAProxy is the API's load balancer.

Usage:  aws.py ADDRESS PORT   serves plain HTTP and DNS until it is stopped, and then removes its hosts
Inputs: as in lab/lib/settings.sh. The instance named CLUSTER-cp-1 is the host <LAB_PREFIX>cp-1.

For tests, GET /lab describes the account, DELETE /lab/INSTANCE terminates an instance, and POST /lab publishes a new image.
"""

import base64
import io
import json
import os
import re
import shlex
import signal
import sys
import threading
from typing import Any
from urllib.parse import parse_qs

from moto.server import DomainDispatcherApplication, create_backend_app
from werkzeug import Request, Response
from werkzeug.serving import make_server

import aws_account as account
import aws_metadata
import lab_hosts
import name_server

PREFIX = os.environ.get("LAB_PREFIX", "")
MOTO = DomainDispatcherApplication(create_backend_app)
# moto is not thread-safe.
LOCK = threading.Lock()
# The actions that were requested with an instance profile, such as "ec2:DescribeInstances".
PROFILE_CALLS: set[str] = set()


class Hardware:
    """Keeps the lab's containers equal to moto's resources. As on AWS, an instance is "running" before it has booted."""

    def __init__(self, emulator: str) -> None:
        self.emulator = emulator
        self.hosts: dict[str, str] = {}
        self.backends: list[str] = []

    def follow(self) -> None:
        with LOCK:
            instances = {instance.id: instance for instance in account.running()}
            names = {key: host_name(instance) for key, instance in instances.items()}
            group = next(iter(account.BALANCERS.target_groups.values()), None)
            targets = [instances[key].private_ip for key in group.targets if key in instances] if group else []
            for balancer in account.BALANCERS.load_balancers.values():
                name_server.RECORDS[balancer.dns_name] = account.BALANCER_ADDRESS
        for key in self.hosts.keys() - instances.keys():
            lab_hosts.remove(self.hosts.pop(key))
        for key in instances.keys() - self.hosts.keys():
            self.hosts[key] = names[key]
            self.boot(names[key], instances[key])
        self.balance(group, targets)

    def boot(self, name: str, instance: Any) -> None:
        key = account.EC2.key_pairs.get(instance.key_name)
        inputs = {
            "PRIVATE_DNS_NAME": instance.private_dns_name,
            "ADDRESS": instance.private_ip,
            "PUBLIC_KEY": key.material_public.decode() if key else "",
            "EMULATOR": self.emulator,
        }
        script = "".join(f"{variable}={shlex.quote(value)}\n" for variable, value in inputs.items())
        script += (lab_hosts.LAB / "cloud" / "aws-instance.sh").read_text()
        user_data = base64.b64decode(instance.user_data.as_bytes()) if instance.user_data else lab_hosts.NO_USER_DATA
        name_server.RECORDS[instance.private_dns_name] = instance.private_ip
        lab_hosts.boot(name, instance.private_ip, user_data, script)

    def balance(self, group: Any, backends: list[str]) -> None:
        if backends == self.backends:
            return
        self.backends = backends
        if not backends:
            lab_hosts.remove(PREFIX + "lb")
            return
        if (group.health_check_protocol, group.health_check_path) != ("HTTPS", "/readyz"):
            raise ValueError("the lab's load balancer can only check /readyz over HTTPS")
        check = (
            f"{group.health_check_interval_seconds} {group.health_check_timeout_seconds}"
            f" {group.unhealthy_threshold_count} {group.healthy_threshold_count}"
        )
        lab_hosts.run("balancer", PREFIX + "lb", account.BALANCER_ADDRESS, *backends, LAB_CLOUD_CHECK=check)

    def close(self) -> None:
        self.balance(None, [])
        for name in self.hosts.values():
            lab_hosts.remove(name)


def host_name(instance: Any) -> str:
    tags: dict[str, str] = {tag["key"]: tag["value"] for tag in instance.get_tags()}
    cluster = next((key.split("/")[-1] for key in tags if key.startswith("kubernetes.io/cluster/")), "")
    return PREFIX + tags.get("Name", str(instance.id)).removeprefix(cluster + "-")


def inventory() -> dict[str, Any]:
    profiles = account.EC2.iam_instance_profile_associations
    return {
        "instances": {
            instance.id: {
                "host": host_name(instance),
                "image": instance.image_id,
                "hopLimit": instance.metadata_options.http_put_response_hop_limit,
                "policies": [name for role in profiles[instance.id].iam_instance_profile.roles for name in role.policies],
            }
            for instance in account.running()
        },
        "serviceBalancers": [sorted(each.instance_ids) for each in account.CLASSIC_BALANCERS.load_balancers.values()],
        "ingressRules": {group.name: len(group.ingress_rules) for group in account.EC2.describe_security_groups()},
        "profileCalls": sorted(PROFILE_CALLS),
    }


def record_call(request: Request) -> None:
    """A signature names its key and service. The body is put back for moto."""
    signed = re.search(rf"Credential={aws_metadata.ACCESS_KEY}/\d+/[^/]+/([^/]+)/", request.headers.get("Authorization", ""))
    if signed:
        body = request.get_data()
        request.environ["wsgi.input"] = io.BytesIO(body)
        PROFILE_CALLS.add(f"{signed[1]}:{parse_qs(body.decode()).get('Action', [request.path])[0]}")


def application(environ: dict[str, Any], start_response: Any) -> Any:
    request = Request(environ)
    with LOCK:
        record_call(request)
        handler = MOTO
        if request.path.startswith("/latest/"):
            caller = next(each for each in account.running() if each.private_ip == request.remote_addr)
            handler = aws_metadata.respond(request, caller)
        elif request.path.startswith("/lab"):
            if request.method == "DELETE":
                account.EC2.terminate_instances([request.path.removeprefix("/lab/")])
            elif request.method == "POST":
                account.publish_image()
            handler = Response(json.dumps(inventory()))
        return handler(environ, start_response)


def main(address: str, port: str) -> None:
    stopped = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopped.set())
    account.prepare()
    name_server.start(address)
    server = make_server(address, int(port), application, threaded=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    hardware = Hardware(f"{address}:{port}")
    try:
        while not stopped.wait(0.5):
            hardware.follow()
    finally:
        hardware.close()


if __name__ == "__main__":
    main(*sys.argv[1:])
