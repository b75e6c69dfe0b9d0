# A stock cluster for trying `npm run test:proxmox` with `template-hub simulator`. The test must leave its guests alone.
clusters:
  - id: lab
    name: lab
    version: 9.3.1
    nodes:
      - { name: pve1, ip: 127.0.0.1 }
      - { name: pve2, ip: 127.0.0.2 }
      - { name: pve3, ip: 127.0.0.3 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup] }
      - { id: local-lvm, type: lvmthin, options: { vgname: pve, thinpool: data } }
      - { id: local-zfs, type: zfspool, options: { pool: rpool/data, sparse: '1' } }
      - { id: files, type: dir, path: /mnt/files, content: [images] }
      - { id: spare, type: dir, path: /mnt/spare, content: [images, rootdir] }
    users:
      - { id: root@pam, password: secret }
    tokens:
      - { user: root@pam, id: test, secret: 00000000-0000-4000-8000-000000000001, privsep: false }
    guests:
      - vmid: 9000
        node: pve1
        name: debian-13
        template: true
        config: { memory: '1024', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 100M }]
      # By their names, these are replicas of the legacy application. The original of the second is gone.
      - vmid: 9001
        node: pve2
        name: debian-13-replica
        template: true
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 100M }]
      - vmid: 9002
        node: pve3
        name: noble-replica
        template: true
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 100M }]
      - vmid: 100
        node: pve2
        name: mail
        disks: [{ key: scsi0, storage: local-lvm, size: 8G, data: 1G }]
