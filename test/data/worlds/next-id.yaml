# The datacenter offers the VMIDs 300 to 319 for new guests, and 16 of them are in use.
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
    users: [{ id: root@pam, password: secret }, { id: hub@pve }]
    tokens:
      - { user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false }
      - { user: root@pam, id: admin, secret: 00000000-0000-4000-8000-000000000002, privsep: false }
    acl: [{ path: /, id: hub@pve, role: Administrator }]
    options: { next-id: 'lower=300,upper=320' }
    guests:
      - {
          vmid: 300,
          node: pve1,
          name: 'app-{n}',
          count: 16,
          disks: [{ key: scsi0, storage: local-lvm, size: 4G }],
        }
      - {
          vmid: 9000,
          node: pve1,
          name: 'base-{n}',
          count: 2,
          template: true,
          disks: [{ key: scsi0, storage: local-lvm, size: 4G }],
        }
