description: >-
  A missing LVM-thin volume, and the removal of a template whose storage is gone, Proxmox VE 9.2.11, recorded on
  2026-12-30.
pve: 9.2.11
addresses: { pve1: pve1, pve6: pve6 }
base: [recorded-5/ceph-lab]

series:
  volume-info:
    start: [thin-node, recorded-2/hub]
  removed-storage:
    start: [recorded-5/ceph-lab, recorded-2/hub, on-removed-storage]

layers:
  thin-node:
    name: lab
    version: 9.2.11
    nodes:
      - { name: pve6, ip: 10.77.0.16 }
      - { name: pve7, ip: 10.77.0.17 }
    storages:
      - { id: thin, type: lvmthin, nodes: [pve7], options: { vgname: pve, thinpool: data } }
    users:
      - { id: root@pam, password: realpve-root }

  on-removed-storage:
    guests:
      - vmid: 130
        node: pve1
        name: on-removed
        template: true
        config:
          memory: '128'
          boot: order=scsi0;net0
          net0: virtio=BC:24:11:95:2A:BD,bridge=vmbr0
          scsi0: old:130/base-130-disk-0.qcow2,size=64M
          meta: creation-qemu=10.0.13,ctime=1798586827
          smbios1: uuid=81e92afc-86ac-41d6-86a3-16f9ea0ba1dc
          vmgenid: f225aa20-29cf-4311-9757-17acb28db4be
