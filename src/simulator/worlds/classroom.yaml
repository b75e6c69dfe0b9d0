# A four-node classroom: one shared template per subject, one local template, and space for many linked clones.
clusters:
  - id: classroom
    name: classroom
    version: 9.3.1
    nodes:
      - { name: room1, ip: 10.30.0.11, cpus: 32, memory: 256G }
      - { name: room2, ip: 10.30.0.12, cpus: 32, memory: 256G }
      - { name: room3, ip: 10.30.0.13, cpus: 32, memory: 256G }
      - { name: room4, ip: 10.30.0.14, cpus: 32, memory: 256G }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup], total: 100G, used: 12G }
      - {
          id: local-zfs,
          type: zfspool,
          total: 2T,
          bandwidth: 500M,
          options: { pool: rpool/data, sparse: '1' },
        }
      - {
          id: classes,
          type: nfs,
          path: /mnt/pve/classes,
          content: [images],
          total: 8T,
          bandwidth: 400M,
          options: { server: 10.30.0.5, export: /classes },
        }
    users:
      - { id: root@pam, password: classroom }
      - { id: teacher@pve, password: teacher-password }
    tokens:
      - { user: root@pam, id: hub, secret: 00000000-0000-4000-8000-0000000000c1, privsep: false }
    acl:
      - { path: /pool/class-a, id: teacher@pve, role: PVEVMAdmin }
    pools:
      - { id: class-a, comment: Networks }
      - { id: class-b, comment: Databases }
    guests:
      - vmid: 9000
        node: room1
        name: networks
        template: true
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '2048',
            net0: 'virtio=BC:24:11:30:00:01,bridge=vmbr0',
            tags: class,
          }
        disks:
          - { key: scsi0, storage: classes, size: 16G, data: 3G }
      - vmid: 9001
        node: room2
        name: databases
        template: true
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '4096',
            net0: 'virtio=BC:24:11:30:00:02,bridge=vmbr0',
            tags: class,
          }
        disks:
          - { key: scsi0, storage: local-zfs, size: 20G, data: 4G }
      - vmid: 201
        count: 12
        node: room1
        name: networks-{n}
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '2048',
            net0: 'virtio=BC:24:11:30:01:01,bridge=vmbr0',
            tags: class,
          }
        disks:
          - { key: scsi0, storage: classes, size: 16G, data: 200M, base: 9000 }
