# Two templates on Ceph. One still has its installer ISO, and the other a local cloud-init drive.
clusters:
  - id: lab
    name: lab
    version: 9.3.1
    nodes:
      - { name: pve1, ip: 127.0.0.11, host: 127.0.0.11 }
      - { name: pve2, ip: 127.0.0.12, host: 127.0.0.12 }
      - { name: pve3, ip: 127.0.0.13, host: 127.0.0.13 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup] }
      - { id: local-lvm, type: lvmthin }
      - { id: ceph, type: rbd }
    users: [{ id: root@pam, password: secret }, { id: hub@pve }]
    tokens:
      [
        { user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false },
        { user: root@pam, id: admin, secret: 00000000-0000-4000-8000-000000000002, privsep: false },
      ]
    acl: [{ path: /, id: hub@pve, role: Administrator }]
    volumes: [{ storage: local, node: pve1, name: iso/installer.iso, format: iso, content: iso, size: 1G }]
    guests:
      - {
          vmid: 9000,
          node: pve1,
          name: desktop,
          template: true,
          config: { ide2: 'local:iso/installer.iso,media=cdrom' },
          disks: [{ key: scsi0, storage: ceph, size: 8G }],
        }
      - {
          vmid: 9001,
          node: pve1,
          name: cloud,
          template: true,
          disks:
            [
              { key: scsi0, storage: ceph, size: 4G },
              { key: ide2, storage: local-lvm, size: 4M, cloudinit: true },
            ],
        }
