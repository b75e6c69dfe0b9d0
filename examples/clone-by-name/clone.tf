# Resolves the template by name on every Terraform plan. Only the syntax of this example has been checked.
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

variable "node" {
  type = string
}

data "http" "template" {
  url             = "${var.hub_url}/api/families/ubuntu-24.04/channels/stable?node=${var.node}"
  request_headers = { Accept = "application/json" }

  lifecycle {
    postcondition {
      condition     = self.status_code == 200
      error_message = self.response_body
    }
  }
}

resource "proxmox_virtual_environment_vm" "web" {
  name      = "web-1"
  node_name = var.node

  clone {
    node_name = jsondecode(data.http.template.response_body).node
    vm_id     = jsondecode(data.http.template.response_body).vmid
  }

  # Do not recreate existing VMs when the channel moves.
  lifecycle {
    ignore_changes = [clone]
  }
}
