terraform {
  required_version = ">= 1.3"

  required_providers {
    aws = {
      source  = "hashicorp/aws"
      version = ">= 5.30"
    }
  }
}

provider "aws" {
  region = var.region
}

locals {
  # Not every zone has every instance type, or a default subnet.
  subnet_of = { for subnet in data.aws_subnet.default : subnet.availability_zone => subnet.id }
  zones     = sort(setintersection(keys(local.subnet_of), values(data.aws_ec2_instance_type_offerings.zones)[*].locations...))
  subnets   = [for zone in local.zones : local.subnet_of[zone]]

  control_planes = {
    for pair in setproduct(var.control_plane_generations, range(var.control_plane_count)) :
    "${pair[0]}-${pair[1] + 1}" => { generation = pair[0], index = pair[1] }
  }

  # Only these are in the outputs. Those of other generations stay behind the load balancer until you delete them.
  current = [for n in range(var.control_plane_count) : aws_instance.control_plane["${max(var.control_plane_generations...)}-${n + 1}"]]

  tags = {
    "kubernetes.io/cluster/${var.cluster_name}" = "shared"
  }
}

data "aws_vpc" "default" {
  default = true
}

data "aws_subnets" "default" {
  filter {
    name   = "vpc-id"
    values = [data.aws_vpc.default.id]
  }

  filter {
    name   = "default-for-az"
    values = ["true"]
  }
}

data "aws_subnet" "default" {
  for_each = toset(data.aws_subnets.default.ids)

  id = each.key
}

data "aws_ec2_instance_type_offerings" "zones" {
  for_each = toset([var.control_plane_type, var.worker_type])

  location_type = "availability-zone"

  filter {
    name   = "instance-type"
    values = [each.key]
  }
}

data "aws_ami" "ubuntu" {
  most_recent = true
  owners      = ["099720109477"] # Canonical

  filter {
    name   = "name"
    values = ["ubuntu/images/hvm-ssd-gp3/ubuntu-noble-24.04-amd64-server-*"]
  }
}

resource "aws_key_pair" "operator" {
  key_name   = "${var.cluster_name}-operator"
  public_key = file(pathexpand(var.ssh_public_key_file))
}

# The cloud controller manager adds a rule for each Service of type LoadBalancer. Rules inside this block would remove those.
resource "aws_security_group" "nodes" {
  name        = "${var.cluster_name}-nodes"
  description = "Nodes of ${var.cluster_name}"
  vpc_id      = data.aws_vpc.default.id
  tags        = local.tags
}

resource "aws_vpc_security_group_ingress_rule" "ssh" {
  description       = "SSH"
  security_group_id = aws_security_group.nodes.id
  ip_protocol       = "tcp"
  from_port         = var.ssh_port
  to_port           = var.ssh_port
  cidr_ipv4         = var.ssh_cidr
}

resource "aws_vpc_security_group_ingress_rule" "api" {
  description       = "API server, from the load balancer"
  security_group_id = aws_security_group.nodes.id
  ip_protocol       = "tcp"
  from_port         = 6443
  to_port           = 6443
  cidr_ipv4         = data.aws_vpc.default.cidr_block
}

resource "aws_vpc_security_group_ingress_rule" "nodes" {
  security_group_id            = aws_security_group.nodes.id
  ip_protocol                  = "-1"
  referenced_security_group_id = aws_security_group.nodes.id
}

resource "aws_vpc_security_group_egress_rule" "all" {
  security_group_id = aws_security_group.nodes.id
  ip_protocol       = "-1"
  cidr_ipv4         = "0.0.0.0/0"
}

# Every pod can use the role of its node, so the role of worker nodes has no policy.
resource "aws_iam_role" "node" {
  for_each = toset(["control-plane", "worker"])

  name = "${var.cluster_name}-${each.key}"

  assume_role_policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Effect    = "Allow"
      Action    = "sts:AssumeRole"
      Principal = { Service = "ec2.amazonaws.com" }
    }]
  })
}

resource "aws_iam_role_policy" "cloud_provider" {
  name = "${var.cluster_name}-cloud-provider"
  role = aws_iam_role.node["control-plane"].id

  # For the cloud controller manager and the EBS driver. machine-controller uses the key of an IAM user.
  policy = templatefile("${path.module}/control-plane-policy.json.tftpl", { cluster_name = var.cluster_name })
}

resource "aws_iam_instance_profile" "node" {
  for_each = aws_iam_role.node

  name = each.value.name
  role = each.value.name
}

resource "aws_instance" "control_plane" {
  for_each = local.control_planes

  ami                         = data.aws_ami.ubuntu.id
  instance_type               = var.control_plane_type
  iam_instance_profile        = aws_iam_instance_profile.node["control-plane"].name
  key_name                    = aws_key_pair.operator.key_name
  vpc_security_group_ids      = [aws_security_group.nodes.id]
  subnet_id                   = local.subnets[each.value.index % length(local.subnets)]
  associate_public_ip_address = true

  # The EBS controller reads the instance profile from the pod network, which is up to three hops away.
  metadata_options {
    http_endpoint               = "enabled"
    http_tokens                 = "required"
    http_put_response_hop_limit = 3
  }

  root_block_device {
    volume_type = "gp3"
    volume_size = 50
    encrypted   = true
  }

  tags = merge(local.tags, { Name = "${var.cluster_name}-cp-${trimprefix(each.key, "1-")}" })

  # A change of these would replace all control planes at once. A new generation gets the newest image.
  lifecycle {
    ignore_changes = [ami, subnet_id]
  }
}

resource "aws_lb" "api" {
  name               = "${var.cluster_name}-api"
  load_balancer_type = "network"
  subnets            = local.subnets
  tags               = local.tags

  # Without this, each of the balancer's addresses has only the control plane in its own zone.
  enable_cross_zone_load_balancing = true
}

resource "aws_lb_target_group" "api" {
  name     = "${var.cluster_name}-api"
  port     = 6443
  protocol = "TCP"
  vpc_id   = data.aws_vpc.default.id

  # A control plane reaches itself through the balancer, too.
  preserve_client_ip = false

  # apiEndpoint.shutdownDelaySeconds must be longer than this check needs to fail.
  health_check {
    protocol            = "HTTPS"
    path                = "/readyz"
    interval            = 5
    timeout             = 4
    healthy_threshold   = 2
    unhealthy_threshold = 2
  }

  # An API server that is shutting down finishes its open requests.
  target_health_state {
    enable_unhealthy_connection_termination = false
  }
}

resource "aws_lb_target_group_attachment" "api" {
  for_each = local.control_planes

  target_group_arn = aws_lb_target_group.api.arn
  target_id        = aws_instance.control_plane[each.key].id
}

resource "aws_lb_listener" "api" {
  load_balancer_arn = aws_lb.api.arn
  port              = 6443
  protocol          = "TCP"

  default_action {
    type             = "forward"
    target_group_arn = aws_lb_target_group.api.arn
  }
}
