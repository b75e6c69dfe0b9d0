# Two three-node clusters with templates on local and shared storage and one offline node.
# Cluster alpha can send templates to beta using the token link@pve!alpha, and can build cloud images.
clusters:
  - id: alpha
    name: alpha
    version: 9.3.1
    nodes:
      - { name: alpha1, ip: 10.10.0.11, cpus: 16, memory: 64G }
      - { name: alpha2, ip: 10.10.0.12, cpus: 16, memory: 64G }
      - { name: alpha3, ip: 10.10.0.13, cpus: 16, memory: 64G }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup], total: 100G, used: 12G }
      - {
          id: local-lvm,
          type: lvmthin,
          content: [images, rootdir],
          total: 800G,
          bandwidth: 400M,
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
      - { id: link@pve, comment: Templates from the other cluster }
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
    roles: &roles
      - id: TemplateLink
        privileges:
          - Sys.Audit
          - Sys.Incoming
          - VM.Allocate
          - VM.Audit
          - VM.Config.CDROM
          - VM.Config.CPU
          - VM.Config.Cloudinit
          - VM.Config.Disk
          - VM.Config.HWType
          - VM.Config.Memory
          - VM.Config.Network
          - VM.Config.Options
          - Datastore.AllocateSpace
          - SDN.Use
      - { id: ImageDownload, privileges: [Sys.AccessNetwork, Sys.Audit] }
    acl: &acl
      - { path: /, id: hub@pve, role: PVEAuditor }
      - { path: /vms, id: hub@pve, role: PVEVMAdmin }
      - { path: /storage, id: hub@pve, role: PVEDatastoreUser }
      - { path: /storage/staging, id: hub@pve, role: PVEDatastoreAdmin }
      - { path: /nodes, id: hub@pve, role: ImageDownload }
      - { path: /sdn/zones, id: hub@pve, role: PVESDNUser }
      - { path: /, id: link@pve, role: TemplateLink }
    guests:
      - vmid: 9000
        node: alpha1
        name: debian-12
        template: true
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '2048',
            net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
            tags: 'gold;linux',
            description: Debian 12 with cloud-init,
          }
        disks:
          - { key: scsi0, storage: local-lvm, size: 8G, data: 1G, options: iothread=1 }
          - { key: ide2, storage: local-lvm, size: 4M, cloudinit: true }
      - vmid: 9001
        node: alpha2
        name: ubuntu-24.04
        template: true
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '4096',
            net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr0',
            tags: 'gold;linux',
          }
        disks:
          - { key: scsi0, storage: tank, size: 12G, data: 2G }
      - vmid: 9002
        node: alpha3
        name: alpine-3.20
        template: true
        config: { ostype: l26, memory: '512', net0: 'virtio=BC:24:11:00:00:03,bridge=vmbr0', tags: linux }
        disks:
          - { key: scsi0, storage: local-lvm, size: 2G, data: 200M }
      - vmid: 120
        node: alpha1
        name: gitlab
        running: true
        config: { ostype: l26, cores: '4', memory: '8192', net0: 'virtio=BC:24:11:00:00:04,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: tank, size: 64G, data: 20G }
      - vmid: 121
        node: alpha1
        name: student-example
        config: { ostype: l26, memory: '2048', net0: 'virtio=BC:24:11:00:00:05,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: local-lvm, size: 8G, base: 9000 }
  - id: beta
    name: beta
    version: 9.3.1
    nodes:
      - { name: beta1, ip: 10.20.0.11, cpus: 32, memory: 128G }
      - { name: beta2, ip: 10.20.0.12, cpus: 32, memory: 128G }
      - { name: beta3, ip: 10.20.0.13, cpus: 32, memory: 128G, online: false }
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
      - { user: link@pve, id: alpha, secret: 8a0c1d2e-0000-4000-8000-00000000link, privsep: false }
    roles: *roles
    acl: *acl
    guests:
      - vmid: 8000
        node: beta1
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
          - { key: scsi0, storage: local-lvm, size: 10G, data: 1500M }
      - vmid: 8001
        node: beta2
        name: windows-2022
        template: true
        config:
          {
            ostype: win11,
            cores: '4',
            memory: '8192',
            net0: 'virtio=BC:24:11:00:01:02,bridge=vmbr0',
            tags: windows,
          }
        disks:
          - { key: scsi0, storage: ceph, size: 40G, data: 6G }
      - vmid: 300
        node: beta2
        name: registry
        running: true
        config: { ostype: l26, cores: '2', memory: '4096', net0: 'virtio=BC:24:11:00:01:03,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: ceph, size: 32G, data: 10G }
