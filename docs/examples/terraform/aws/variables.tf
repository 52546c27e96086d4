variable "cluster_name" {
  description = "Name of the cluster; names of all resources begin with it"
  type        = string

  validation {
    condition     = can(regex("^[a-z][a-z0-9-]{0,27}$", var.cluster_name))
    error_message = "Lower case letters, digits and dashes, beginning with a letter, 28 at most, because AWS limits the names of load balancers."
  }
}

variable "control_plane_count" {
  description = "Number of control planes; odd, because etcd needs a majority"
  type        = number
  default     = 3

  validation {
    condition     = contains([1, 3, 5, 7], var.control_plane_count)
    error_message = "An odd number up to 7 is needed."
  }
}

variable "control_plane_generations" {
  description = "Sets of control planes that exist; the cluster belongs on the highest. To replace it, go from [1] to [1, 2] to [2]"
  type        = list(number)
  default     = [1]

  validation {
    condition     = length(var.control_plane_generations) > 0 && length(distinct(var.control_plane_generations)) == length(var.control_plane_generations)
    error_message = "At least one number is needed, and none twice."
  }
}

variable "ssh_public_key_file" {
  description = "Public key that the hosts accept"
  type        = string
  default     = "~/.ssh/id_ed25519.pub"
}

variable "ssh_private_key_file" {
  description = "Private key for the hosts; empty where an agent holds it"
  type        = string
  default     = ""
}

variable "ssh_agent_socket" {
  description = "Socket of the SSH agent that holds the key"
  type        = string
  default     = "env:SSH_AUTH_SOCK"
}

variable "ssh_user" {
  description = "User that may use sudo without a password"
  type        = string
  default     = "ubuntu"
}

variable "ssh_port" {
  description = "Port of the hosts' SSH servers"
  type        = number
  default     = 22
}

variable "apiserver_alternative_names" {
  description = "Further names in the API server's certificate"
  type        = list(string)
  default     = []
}

variable "worker_count" {
  description = "Machines of the first worker set"
  type        = number
  default     = 2
}

variable "ssh_cidr" {
  description = "Network from which the hosts are reached over SSH"
  type        = string
}

variable "region" {
  description = "Region"
  type        = string
  default     = "eu-central-1"
}

variable "control_plane_type" {
  description = "Instance type of control planes"
  type        = string
  default     = "t3.medium"
}

variable "worker_type" {
  description = "Instance type of workers"
  type        = string
  default     = "t3.medium"
}
