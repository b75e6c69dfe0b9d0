# 32 nodes and 2000 guests, including eight templates, for load tests and large lists.
clusters:
  - id: large
    name: large
    version: 9.3.1
    nodes:
      - { name: node01, ip: 10.40.0.1, cpus: 64, memory: 512G }
      - { name: node02, ip: 10.40.0.2, cpus: 64, memory: 512G }
      - { name: node03, ip: 10.40.0.3, cpus: 64, memory: 512G }
      - { name: node04, ip: 10.40.0.4, cpus: 64, memory: 512G }
      - { name: node05, ip: 10.40.0.5, cpus: 64, memory: 512G }
      - { name: node06, ip: 10.40.0.6, cpus: 64, memory: 512G }
      - { name: node07, ip: 10.40.0.7, cpus: 64, memory: 512G }
      - { name: node08, ip: 10.40.0.8, cpus: 64, memory: 512G }
      - { name: node09, ip: 10.40.0.9, cpus: 64, memory: 512G }
      - { name: node10, ip: 10.40.0.10, cpus: 64, memory: 512G }
      - { name: node11, ip: 10.40.0.11, cpus: 64, memory: 512G }
      - { name: node12, ip: 10.40.0.12, cpus: 64, memory: 512G }
      - { name: node13, ip: 10.40.0.13, cpus: 64, memory: 512G }
      - { name: node14, ip: 10.40.0.14, cpus: 64, memory: 512G }
      - { name: node15, ip: 10.40.0.15, cpus: 64, memory: 512G }
      - { name: node16, ip: 10.40.0.16, cpus: 64, memory: 512G }
      - { name: node17, ip: 10.40.0.17, cpus: 64, memory: 512G }
      - { name: node18, ip: 10.40.0.18, cpus: 64, memory: 512G }
      - { name: node19, ip: 10.40.0.19, cpus: 64, memory: 512G }
      - { name: node20, ip: 10.40.0.20, cpus: 64, memory: 512G }
      - { name: node21, ip: 10.40.0.21, cpus: 64, memory: 512G }
      - { name: node22, ip: 10.40.0.22, cpus: 64, memory: 512G }
      - { name: node23, ip: 10.40.0.23, cpus: 64, memory: 512G }
      - { name: node24, ip: 10.40.0.24, cpus: 64, memory: 512G }
      - { name: node25, ip: 10.40.0.25, cpus: 64, memory: 512G }
      - { name: node26, ip: 10.40.0.26, cpus: 64, memory: 512G }
      - { name: node27, ip: 10.40.0.27, cpus: 64, memory: 512G }
      - { name: node28, ip: 10.40.0.28, cpus: 64, memory: 512G }
      - { name: node29, ip: 10.40.0.29, cpus: 64, memory: 512G }
      - { name: node30, ip: 10.40.0.30, cpus: 64, memory: 512G }
      - { name: node31, ip: 10.40.0.31, cpus: 64, memory: 512G }
      - { name: node32, ip: 10.40.0.32, cpus: 64, memory: 512G }
    storages:
      - { id: local-lvm, type: lvmthin, total: 4T, bandwidth: 800M, options: { vgname: pve, thinpool: data } }
      - { id: ceph, type: rbd, total: 400T, used: 100T, bandwidth: 2G, options: { pool: vms } }
    users:
      - { id: root@pam, password: large }
    tokens:
      - { user: root@pam, id: hub, secret: 00000000-0000-4000-8000-000000000032, privsep: false }
    guests:
      - vmid: 9000
        count: 4
        node: node01
        name: shared-template-{n}
        template: true
        config: { ostype: l26, memory: '2048', net0: 'virtio=BC:24:11:40:00:01,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: ceph, size: 10G, data: 2G }
      - vmid: 9100
        count: 4
        node: node09
        name: local-template-{n}
        template: true
        config: { ostype: l26, memory: '2048', net0: 'virtio=BC:24:11:40:00:02,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: local-lvm, size: 10G, data: 2G }
      - vmid: 10000
        count: 1992
        node: node01
        name: vm-{n}
        running: true
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '4096',
            net0: 'virtio=BC:24:11:40:00:03,bridge=vmbr0',
            tags: load,
          }
        disks:
          - { key: scsi0, storage: ceph, size: 32G, data: 8G }
