# A Packer build that waits until its template is replicated. Only the syntax of this example has been checked.
packer {
  required_plugins {
    proxmox = {
      source  = "github.com/hashicorp/proxmox"
      version = "~> 1"
    }
  }
}

variable "version" {
  type    = string
  default = "20240115"
}

source "proxmox-clone" "ubuntu" {
  # Add your connection and source settings here.
  template_name = "ubuntu-24.04-${var.version}"
}

build {
  sources = ["source.proxmox-clone.ubuntu"]

  post-processor "shell-local" {
    environment_vars = ["HUB_URL=http://127.0.0.1:8080"]
    inline           = ["${path.root}/wait-until-ready.sh ubuntu-24.04 ${var.version}"]
  }
}
