terraform {
  required_version = ">= 1.3"

  required_providers {
    digitalocean = {
      source  = "digitalocean/digitalocean"
      version = ">= 2.30"
    }
  }
}

# The token comes from DIGITALOCEAN_TOKEN.
provider "digitalocean" {}

# machine-controller cannot select a VPC, so all droplets are in the region's default one.
data "digitalocean_vpc" "default" {
  id = digitalocean_droplet.control_plane[0].vpc_uuid
}

resource "digitalocean_tag" "worker" {
  name = "${var.cluster_name}-worker"
}

resource "digitalocean_tag" "control_plane" {
  name = "${var.cluster_name}-control-plane"
}

resource "digitalocean_ssh_key" "operator" {
  name       = "${var.cluster_name}-operator"
  public_key = file(pathexpand(var.ssh_public_key_file))
}

resource "digitalocean_droplet" "control_plane" {
  count = var.control_plane_count

  name     = "${var.cluster_name}-cp-${count.index + 1}"
  image    = "ubuntu-24-04-x64"
  region   = var.region
  size     = var.control_plane_size
  ssh_keys = [digitalocean_ssh_key.operator.id]
  tags     = [digitalocean_tag.control_plane.id]

  # A change of these would replace all control planes at once.
  lifecycle {
    ignore_changes = [image, ssh_keys]
  }
}

resource "digitalocean_loadbalancer" "api" {
  name        = "${var.cluster_name}-api"
  region      = var.region
  droplet_tag = digitalocean_tag.control_plane.name

  forwarding_rule {
    entry_port      = 6443
    entry_protocol  = "tcp"
    target_port     = 6443
    target_protocol = "tcp"
  }

  # apiEndpoint.shutdownDelaySeconds must be longer than this check needs to fail.
  healthcheck {
    protocol                 = "https"
    port                     = 6443
    path                     = "/readyz"
    check_interval_seconds   = 3
    response_timeout_seconds = 3
    healthy_threshold        = 2
    unhealthy_threshold      = 2
  }
}

resource "digitalocean_firewall" "nodes" {
  name = "${var.cluster_name}-nodes"
  tags = [digitalocean_tag.control_plane.id, digitalocean_tag.worker.id]

  inbound_rule {
    protocol         = "tcp"
    port_range       = tostring(var.ssh_port)
    source_addresses = [var.ssh_cidr]
  }

  inbound_rule {
    protocol                  = "tcp"
    port_range                = "6443"
    source_load_balancer_uids = [digitalocean_loadbalancer.api.id]
  }

  inbound_rule {
    protocol         = "tcp"
    port_range       = "1-65535"
    source_addresses = [data.digitalocean_vpc.default.ip_range]
  }

  inbound_rule {
    protocol         = "udp"
    port_range       = "1-65535"
    source_addresses = [data.digitalocean_vpc.default.ip_range]
  }

  outbound_rule {
    protocol              = "tcp"
    port_range            = "1-65535"
    destination_addresses = ["0.0.0.0/0", "::/0"]
  }

  outbound_rule {
    protocol              = "udp"
    port_range            = "1-65535"
    destination_addresses = ["0.0.0.0/0", "::/0"]
  }
}
