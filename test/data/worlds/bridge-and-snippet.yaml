# Only pve1 has the bridge of one template and the snippet of another. A third needs neither.
clusters:
  - id: lab
    name: lab
    version: 8.4.21
    nodes:
      - { name: pve1, ip: 10.0.0.11, host: 127.0.0.11, bridges: [vmbr0, vmbr1] }
      - { name: pve2, ip: 10.0.0.12, host: 127.0.0.12 }
    storages:
      - {
          id: local,
          type: dir,
          path: /var/lib/vz,
          content: [iso, vztmpl, backup, snippets],
          total: 100G,
          used: 10G,
        }
      - { id: local-lvm, type: lvmthin, total: 200G, options: { vgname: pve, thinpool: data } }
    users: [{ id: root@pam, password: secret }, { id: hub@pve }]
    tokens: [{ user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false }]
    roles:
      - id: TemplateHub
        privileges:
          [
            VM.Audit,
            VM.Clone,
            VM.Allocate,
            VM.Migrate,
            VM.Config.Options,
            VM.Config.CDROM,
            VM.Config.Disk,
            Datastore.Audit,
            Datastore.AllocateSpace,
            SDN.Use,
            Sys.Audit,
            Pool.Audit,
            VM.PowerMgmt,
            VM.Snapshot,
          ]
    acl:
      - { path: /, id: hub@pve, role: TemplateHub }
      # The standard role cannot list snippets.
      - { path: /storage/local, id: hub@pve, role: PVEDatastoreAdmin }
    guests:
      - vmid: 9000
        node: pve1
        name: net1
        template: true
        config: { ostype: l26, memory: '512', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr1' }
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 200M }]
      - vmid: 9001
        node: pve1
        name: cust
        template: true
        config:
          {
            ostype: l26,
            memory: '512',
            net0: 'virtio=BC:24:11:00:00:02,bridge=vmbr0',
            cicustom: 'user=local:snippets/user.yaml',
          }
        disks:
          - { key: scsi0, storage: local-lvm, size: 2G, data: 200M }
          - { key: ide2, storage: local-lvm, size: 4M, cloudinit: true }
      - vmid: 9002
        node: pve1
        name: plain
        template: true
        config: { ostype: l26, memory: '512', net0: 'virtio=BC:24:11:00:00:03,bridge=vmbr0' }
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 200M }]
    volumes:
      - { storage: local, node: pve1, name: snippets/user.yaml, format: raw, content: snippets, size: 4096 }
