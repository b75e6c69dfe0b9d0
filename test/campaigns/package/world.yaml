# One template, and one node that lacks it.
clusters:
  - id: lab
    name: lab
    nodes:
      - { name: pve1, ip: 10.0.0.11 }
      - { name: pve2, ip: 10.0.0.12 }
    storages:
      - { id: local-lvm, type: lvmthin, total: 200G, options: { vgname: pve, thinpool: data } }
    tokens:
      - { user: root@pam, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false }
    guests:
      - vmid: 9000
        node: pve1
        name: debian-13
        template: true
        disks:
          - { key: scsi0, storage: local-lvm, size: 8G, data: 100M }
