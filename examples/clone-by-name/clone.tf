# Resolves the template by name on every plan. The lookup is tested with OpenTofu; the VM resource is not.
terraform {
  required_providers {
    http    = { source = "hashicorp/http" }
    proxmox = { source = "bpg/proxmox" }
  }
}

variable "hub_url" {
  type    = string
  default = "http://127.0.0.1:8080"
}

# Set TF_VAR_hub_token if Template Hub requires authentication. Use a viewer token, because the state contains it.
variable "hub_token" {
  type      = string
  default   = ""
  sensitive = true
}

variable "family" {
  type    = string
  default = "ubuntu-24.04"
}

variable "channel" {
  type    = string
  default = "stable"
}

variable "node" {
  type = string
}

data "http" "template" {
  url = "${var.hub_url}/api/families/${var.family}/channels/${var.channel}?node=${var.node}"
  request_headers = merge(
    { Accept = "application/json" },
    var.hub_token == "" ? {} : { Authorization = "Bearer ${var.hub_token}" },
  )

  lifecycle {
    postcondition {
      condition     = self.status_code == 200
      error_message = self.response_body
    }
  }
}

locals {
  template = jsondecode(data.http.template.response_body)
}

output "template_vmid" {
  value = local.template.vmid
}

resource "proxmox_virtual_environment_vm" "web" {
  name      = "web-1"
  node_name = var.node

  clone {
    node_name = local.template.node
    vm_id     = local.template.vmid
  }

  # Do not recreate existing VMs when the channel moves.
  lifecycle {
    ignore_changes = [clone]
  }
}
