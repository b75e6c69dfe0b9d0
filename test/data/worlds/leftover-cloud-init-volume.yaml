# An unused cloud-init volume has the VMID that the first replica would get.
clusters:
  - id: lab
    name: lab
    version: 8.4.21
    nodes:
      - { name: pve1, ip: 10.0.0.11, host: 127.0.0.11 }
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
          ]
    acl: [{ path: /, id: hub@pve, role: TemplateHub }]
    guests:
      - vmid: 9000
        node: pve1
        name: debian-12
        template: true
        config: { ostype: l26, memory: '2048', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
        disks:
          - { key: scsi0, storage: local-lvm, size: 8G, data: 800M }
          - { key: ide2, storage: local-lvm, size: 4M, cloudinit: true }
    volumes:
      - { storage: local-lvm, node: pve1, name: vm-100-cloudinit, vmid: 100, format: raw, size: 4M }
