# Two healthy clusters for `template-hub demo` and the tutorial. Cluster alpha can build cloud images.
# They share an address, which REST filters by, so their node names and the VMIDs below differ.
clusters:
  - id: alpha
    name: alpha
    version: 9.3.1
    nodes:
      - { name: pve1, ip: 10.10.0.11, cpus: 16, memory: 64G }
      - { name: pve2, ip: 10.10.0.12, cpus: 16, memory: 64G }
      - { name: pve3, ip: 10.10.0.13, cpus: 16, memory: 64G }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup], total: 100G, used: 12G }
      - {
          id: local-lvm,
          type: lvmthin,
          content: [images, rootdir],
          total: 800G,
          # Slow enough for someone who opens the dashboard to see the first copies.
          bandwidth: 50M,
          options: { vgname: pve, thinpool: data },
        }
      - {
          id: tank,
          type: nfs,
          path: /mnt/pve/tank,
          content: [images, iso],
          total: 4T,
          used: 1T,
          bandwidth: 300M,
          options: { server: 10.10.0.5, export: /tank },
        }
      - { id: staging, type: dir, path: /var/lib/staging, content: [import, iso], total: 100G }
    users: &users
      - { id: root@pam, password: demo }
      - { id: hub@pve, password: hub-password, comment: Template Hub }
      - { id: ada@pve, comment: Teacher }
      - { id: anna@pve, comment: Student }
      - { id: ben@pve, comment: Student }
    tokens:
      - &hub {
          user: hub@pve,
          id: demo,
          secret: 8a0c1d2e-0000-4000-8000-00000000demo,
          privsep: false,
          comment: Template Hub,
        }
      # The reader's token in the demo and the tutorial. Template Hub uses the first token.
      - { user: root@pam, id: admin, secret: demo, privsep: false }
    roles: &roles
      - { id: ImageDownload, privileges: [Sys.AccessNetwork, Sys.Audit] }
    acl: &acl
      - { path: /, id: hub@pve, role: PVEAuditor }
      - { path: /vms, id: hub@pve, role: PVEVMAdmin }
      - { path: /storage, id: hub@pve, role: PVEDatastoreUser }
      - { path: /storage/staging, id: hub@pve, role: PVEDatastoreAdmin }
      - { path: /nodes, id: hub@pve, role: ImageDownload }
      - { path: /sdn/zones, id: hub@pve, role: PVESDNUser }
    guests:
      - vmid: 111
        node: pve1
        name: ubuntu-22.04-template
        template: true
        config:
          ostype: l26
          cores: '2'
          memory: '2048'
          agent: '1'
          net0: virtio=BC:24:11:00:00:01,bridge=vmbr0
          description: Ubuntu 22.04 with cloud-init
          # Clones inherit this creation time. On LVM-thin, it is their only trace of an original.
          meta: &ubuntu-meta creation-qemu=9.0.2,ctime=1735732800
        disks: &ubuntu
          - { key: scsi0, storage: local-lvm, size: 4G, data: 1G, image: ubuntu-22.04 }
          - { key: ide2, storage: local-lvm, size: 4M, cloudinit: true }
      - vmid: 112
        node: pve3
        name: linux-basics-lab
        template: true
        config:
          ostype: l26
          cores: '2'
          memory: '2048'
          agent: '1'
          net0: virtio=BC:24:11:00:00:02,bridge=vmbr0
          description: Full clone of 111 for the class Linux Basics
          meta: *ubuntu-meta
        disks: *ubuntu
      - vmid: 113
        node: pve2
        name: alpine-3.20
        template: true
        config: { ostype: l26, memory: '512', net0: 'virtio=BC:24:11:00:00:03,bridge=vmbr0', tags: linux }
        disks:
          - { key: scsi0, storage: tank, size: 2G, data: 200M, image: alpine-3.20 }
      - vmid: 120
        node: pve1
        name: gitlab
        running: true
        config: { ostype: l26, cores: '4', memory: '8192', net0: 'virtio=BC:24:11:00:00:04,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: tank, size: 64G, data: 20G }
      - vmid: 121
        node: pve1
        name: student-example
        config:
          { ostype: l26, memory: '2048', net0: 'virtio=BC:24:11:00:00:05,bridge=vmbr0', meta: *ubuntu-meta }
        disks:
          - { key: scsi0, storage: local-lvm, size: 4G, base: 111 }
      # Linked clones on NFS, which prevent the deletion of alpine-3.20.
      - vmid: 122
        node: pve1
        name: dns
        running: true
        config: { ostype: l26, memory: '512', net0: 'virtio=BC:24:11:00:00:07,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: tank, size: 2G, base: 113 }
      - vmid: 123
        node: pve3
        name: proxy
        config: { ostype: l26, memory: '512', net0: 'virtio=BC:24:11:00:00:08,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: tank, size: 2G, base: 113 }
      # The readers of the demo and the tutorial convert this VM to a template.
      - vmid: 130
        node: pve1
        name: web-server
        config: { ostype: l26, memory: '2048', net0: 'virtio=BC:24:11:00:00:06,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: local-lvm, size: 4G, data: 1G, image: web-server }
  - id: beta
    name: beta
    version: 9.3.1
    nodes:
      - { name: pve4, ip: 10.20.0.11, cpus: 32, memory: 128G }
      - { name: pve5, ip: 10.20.0.12, cpus: 32, memory: 128G }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup], total: 200G, used: 20G }
      - {
          id: local-lvm,
          type: lvmthin,
          total: 800G,
          bandwidth: 300M,
          options: { vgname: pve, thinpool: data },
        }
      - {
          id: ceph,
          type: rbd,
          content: [images, rootdir],
          total: 20T,
          used: 4T,
          bandwidth: 600M,
          options: { pool: ceph },
        }
    users: *users
    tokens:
      - *hub
    roles: *roles
    acl: *acl
    guests:
      - vmid: 211
        node: pve4
        name: rocky-9
        template: true
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '2048',
            net0: 'virtio=BC:24:11:00:01:01,bridge=vmbr0',
            tags: 'gold;linux',
          }
        disks:
          - { key: scsi0, storage: local-lvm, size: 4G, data: 1G, image: rocky-9 }
      - vmid: 300
        node: pve5
        name: registry
        running: true
        config: { ostype: l26, cores: '2', memory: '4096', net0: 'virtio=BC:24:11:00:01:03,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: ceph, size: 32G, data: 10G }
