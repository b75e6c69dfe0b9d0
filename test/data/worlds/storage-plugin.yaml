# Shared storage without base volumes, like LINSTOR.
clusters:
  - id: lab
    name: lab
    version: 9.3.1
    nodes:
      - { name: pve1, host: 127.0.0.11 }
      - { name: pve2, host: 127.0.0.12 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup, snippets] }
      - { id: staging, type: dir, path: /var/lib/staging, content: [import, iso] }
      - { id: linstor, type: lvm, plugin: drbd, shared: true }
    users: [{ id: root@pam, password: secret }, { id: hub@pve }, { id: s01@school }, { id: s02@school }]
    tokens:
      - { user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false }
      - { user: root@pam, id: admin, secret: 00000000-0000-4000-8000-000000000002, privsep: false }
    acl: [{ path: /, id: hub@pve, role: Administrator }]
    guests:
      - vmid: 9000
        node: pve1
        name: debian-course
        template: true
        config:
          {
            ostype: l26,
            memory: '1024',
            net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
            ipconfig0: ip=dhcp,
            tags: debian,
            smbios1: uuid=00000000-0000-4000-8000-000000009000,
            meta: 'creation-qemu=9.0.2,ctime=1780000000',
          }
        disks:
          - { key: scsi0, storage: linstor, size: 2G, data: 100M }
          - { key: ide2, storage: linstor, size: 4M, cloudinit: true }
