"""Adapts moto: it assigns only lab addresses, and has the parts of a new AWS account that clusters need."""

import itertools
from typing import Any

from moto.core import DEFAULT_ACCOUNT_ID
from moto.core.responses import ActionResult
from moto.ec2.models import ec2_backends
from moto.ec2.models.amis import Ami
from moto.ec2.models.elastic_network_interfaces import NetworkInterface
from moto.ec2.models.instances import Instance
from moto.ec2.models.subnets import Subnet
from moto.ec2.responses import EC2Response
from moto.elb.models import ELBBackend, elb_backends
from moto.elbv2.models import FakeLoadBalancer, elbv2_backends

from lab_hosts import ADDRESSES

# Must agree with well-known-names.txt. One of its zones lacks the example module's instance type.
REGION = "us-east-1"
EC2 = ec2_backends[DEFAULT_ACCOUNT_ID][REGION]
CLASSIC_BALANCERS = elb_backends[DEFAULT_ACCOUNT_ID][REGION]
BALANCERS = elbv2_backends[DEFAULT_ACCOUNT_ID][REGION]
BALANCER_ADDRESS = ADDRESSES[0]
BUILDS = itertools.count(1)


def after(owner: Any, method: str, action: Any) -> None:
    """Calls the action with the object and the result whenever the method has run."""
    original = getattr(owner, method)

    def extended(self: Any, *arguments: Any, **named: Any) -> Any:
        result = original(self, *arguments, **named)
        action(self, result)
        return result

    setattr(owner, method, extended)


def use_lab_addresses() -> None:
    """moto would invent routable addresses, and names that exist on the internet."""
    unused = iter(ADDRESSES[1:])

    def publish(interface: Any, _: None) -> None:
        if interface.public_ip:
            interface.public_ip = interface.private_ip_address

    def rename(balancer: Any) -> None:
        balancer.dns_name = f"{balancer.name}.elb.test"

    Subnet.get_available_subnet_ip = lambda subnet, instance: next(unused)
    Instance.public_dns_name = None
    after(NetworkInterface, "check_auto_public_ip", publish)
    after(FakeLoadBalancer, "__init__", lambda balancer, _: rename(balancer))
    after(ELBBackend, "create_load_balancer", lambda _, balancer: rename(balancer))


def complete_api() -> None:
    """Adds responses of AWS that moto lacks, and that the cloud controller manager needs."""

    def default_check(backend: Any, balancer: Any) -> None:
        backend.configure_health_check(balancer.name, "5", "10", "2", "30", f"TCP:{balancer.listeners[0].instance_port}")

    def groups_of_interface(instance: Any, _: None) -> None:
        instance.security_groups = list(instance.nics[0].group_set)

    after(ELBBackend, "create_load_balancer", default_check)
    after(Instance, "prep_nics", groups_of_interface)
    # A batch of requests can name an instance twice.
    reservations = EC2.get_reservations_by_instance_ids
    EC2.get_reservations_by_instance_ids = lambda ids, filters=None: reservations(sorted(set(ids)), filters)
    # Only accelerated instance types have a topology.
    EC2Response.describe_instance_topology = lambda response: ActionResult({"Instances": []})


def add_default_resources() -> None:
    gateway = EC2.create_internet_gateway()
    EC2.attach_internet_gateway(gateway.id, EC2.default_vpc.id)
    for table in EC2.describe_route_tables():
        EC2.create_route(table.id, "0.0.0.0/0", gateway_id=gateway.id)
    publish_image()


def publish_image() -> None:
    """Adds a build of Ubuntu's image that is newer than all others."""
    build = next(BUILDS)
    image = Ami(
        EC2,
        f"ami-0123456789abc{build:04x}",
        name=f"ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-lab{build}",
        owner_id="099720109477",
        public=True,
        architecture="x86_64",
        virtualization_type="hvm",
        root_device_type="ebs",
    )
    EC2.amis[image.id] = image


def prepare() -> None:
    use_lab_addresses()
    complete_api()
    add_default_resources()


def running() -> list[Any]:
    return list(EC2.all_running_instances())
