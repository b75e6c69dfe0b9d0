# Two connected clusters with different storage and bridge names, for remote migration in both directions.
# The link@pve tokens have only the privileges needed to receive a migration.
clusters:
  - id: north
    name: north
    version: 8.4.21
    nodes:
      - { name: north1, ip: 10.40.0.11, cpus: 16, memory: 64G, bridges: [vmbr0, vmbr1] }
      - { name: north2, ip: 10.40.0.12, cpus: 16, memory: 64G, bridges: [vmbr0, vmbr1] }
    storages:
      - {
          id: local,
          type: dir,
          path: /var/lib/vz,
          content: [iso, vztmpl, backup, snippets],
          total: 100G,
          used: 12G,
        }
      - { id: files, type: dir, path: /srv/files, content: [images, rootdir], total: 1T, bandwidth: 300M }
      - {
          id: thin,
          type: lvmthin,
          content: [images, rootdir],
          total: 800G,
          bandwidth: 400M,
          options: { vgname: pve, thinpool: data },
        }
    users: &users
      - { id: root@pam, password: two-sites }
      - { id: hub@pve, comment: Template Hub }
      - { id: link@pve, comment: Templates from the other site }
    tokens:
      - &hub { user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-0000000000a1, privsep: false }
      - { user: link@pve, id: south, secret: 00000000-0000-4000-8000-0000000000b1, privsep: false }
      - &root { user: root@pam, id: full, secret: 00000000-0000-4000-8000-0000000000c1, privsep: false }
    roles: &roles
      - id: TemplateHub
        privileges:
          - VM.Audit
          - VM.Clone
          - VM.Allocate
          - VM.Migrate
          - VM.Config.Options
          - VM.Config.CDROM
          - VM.Config.Disk
          - VM.Config.CPU
          - VM.Config.HWType
          - VM.Config.Memory
          - Datastore.Audit
          - Datastore.AllocateSpace
          - SDN.Use
          - Sys.Audit
          - Pool.Audit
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
    acl: &acl
      - { path: /, id: hub@pve, role: TemplateHub }
      - { path: /, id: link@pve, role: TemplateLink }
    guests:
      - vmid: 9000
        node: north1
        name: debian-12
        template: true
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '2048',
            scsihw: virtio-scsi-single,
            net0: 'virtio=BC:24:11:40:00:01,bridge=vmbr0',
            ciuser: lab,
            ipconfig0: ip=dhcp,
            tags: gold;linux,
            description: Debian 12 für alle,
          }
        disks:
          - { key: scsi0, storage: files, size: 8G, data: 1G, options: 'discard=on,iothread=1' }
          - { key: ide2, storage: files, size: 4M, cloudinit: true, options: size=4M }
      - vmid: 9001
        node: north2
        name: windows-2022
        template: true
        config:
          {
            ostype: win11,
            bios: ovmf,
            cores: '4',
            memory: '8192',
            net0: 'virtio=BC:24:11:40:00:02,bridge=vmbr1',
            tags: windows,
          }
        disks:
          - { key: efidisk0, storage: thin, size: 4M, options: efitype=4m }
          - { key: scsi0, storage: thin, size: 40G, data: 6G }
          - { key: tpmstate0, storage: thin, size: 4M, options: version=v2.0 }
      - vmid: 9100
        type: lxc
        node: north1
        name: alpine-3-20
        template: true
        config:
          {
            ostype: alpine,
            arch: amd64,
            cores: '1',
            memory: '512',
            unprivileged: '1',
            net0: 'name=eth0,bridge=vmbr0,hwaddr=BC:24:11:40:00:03,ip=dhcp',
          }
        disks:
          - { key: rootfs, storage: thin, size: 1G, data: 100M }
  - id: south
    name: south
    version: 9.3.1
    nodes:
      - { name: south1, ip: 10.50.0.11, cpus: 32, memory: 128G, bridges: [lan, dmz] }
      - { name: south2, ip: 10.50.0.12, cpus: 32, memory: 128G, bridges: [lan, dmz] }
    storages:
      - {
          id: local,
          type: dir,
          path: /var/lib/vz,
          content: [iso, vztmpl, backup, snippets],
          total: 200G,
          used: 20G,
        }
      - { id: vault, type: dir, path: /srv/vault, content: [images, rootdir], total: 2T, bandwidth: 300M }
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
      - { user: link@pve, id: north, secret: 00000000-0000-4000-8000-0000000000b2, privsep: false }
      - *root
    roles: *roles
    acl: *acl
    guests:
      - vmid: 8000
        node: south1
        name: rocky-9
        template: true
        config:
          {
            ostype: l26,
            cores: '2',
            memory: '2048',
            net0: 'virtio=BC:24:11:50:00:01,bridge=lan',
            tags: gold;linux,
          }
        disks:
          - { key: scsi0, storage: vault, size: 10G, data: 1500M }
      - vmid: 300
        node: south2
        name: registry
        running: true
        config: { ostype: l26, cores: '2', memory: '4096', net0: 'virtio=BC:24:11:50:00:02,bridge=dmz' }
        disks:
          - { key: scsi0, storage: ceph, size: 32G, data: 10G }
