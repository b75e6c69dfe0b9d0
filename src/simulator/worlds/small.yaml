# A minimal world for trying a client: one node and one template.
clusters:
  - id: small
    name: null
    version: 9.3.1
    nodes:
      - { name: pve, ip: 10.0.0.10 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup], total: 100G, used: 10G }
      - { id: local-lvm, type: lvmthin, total: 200G, options: { vgname: pve, thinpool: data } }
    users:
      - { id: root@pam, password: small }
    tokens:
      - { user: root@pam, id: small, secret: 00000000-0000-4000-8000-000000000001, privsep: false }
    guests:
      - vmid: 9000
        node: pve
        name: debian-12
        template: true
        config: { ostype: l26, memory: '2048', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: local-lvm, size: 8G, data: 800M }
      - vmid: 9100
        type: lxc
        node: pve
        name: debian-12-ct
        template: true
        config: { ostype: debian, memory: '512', net0: 'name=eth0,bridge=vmbr0,ip=dhcp' }
        disks:
          - { key: rootfs, storage: local-lvm, size: 4G, data: 300M }
