# Old templates: one with an ISO, one whose storage was removed, and one with the lock of an interrupted backup.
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
    tokens: [{ user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false }]
    acl: [{ path: /, id: hub@pve, role: Administrator }]
    guests:
      - {
          vmid: 800,
          node: pve1,
          name: with-iso,
          template: true,
          config: { ide2: 'local:iso/old.iso,media=cdrom' },
          disks: [{ key: scsi0, storage: local-lvm, size: 4G }],
        }
      - {
          vmid: 801,
          node: pve1,
          name: no-storage,
          template: true,
          config: { scsi0: 'old-ssd:base-801-disk-0,size=4G' },
        }
      - {
          vmid: 802,
          node: pve1,
          name: locked,
          template: true,
          config: { lock: backup },
          disks: [{ key: scsi0, storage: local-lvm, size: 4G }],
        }
