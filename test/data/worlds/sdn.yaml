# A virtual network and a directory mapping that not every node has.
clusters:
  - id: lab
    name: lab
    version: 9.3.1
    nodes:
      - { name: pve1, ip: 10.0.0.11, host: 127.0.0.11 }
      - { name: pve2, ip: 10.0.0.12, host: 127.0.0.12 }
      - { name: pve3, ip: 10.0.0.13, host: 127.0.0.13 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup, snippets] }
      - { id: local-lvm, type: lvmthin, options: { vgname: pve, thinpool: data } }
    users: [{ id: root@pam, password: secret }, { id: hub@pve }]
    tokens:
      - { user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false }
      - { user: root@pam, id: admin, secret: 00000000-0000-4000-8000-000000000002, privsep: false }
    roles:
      - {
          id: TemplateHub,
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
            ],
        }
    acl: [{ path: /, id: hub@pve, role: TemplateHub }]
    vnets: [{ id: lab10, zone: labs, nodes: [pve1, pve2] }]
    mappings: [{ type: dir, id: share, nodes: [pve1] }]
    guests:
      - vmid: 9000
        node: pve1
        name: on-vnet
        template: true
        config:
          {
            ostype: l26,
            memory: '1024',
            smbios1: uuid=00000000-0000-4000-8000-000000009000,
            meta: 'creation-qemu=9.0.2,ctime=1780000000',
            net0: 'virtio=BC:24:11:00:00:01,bridge=lab10,tag=20',
          }
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 100M }]
      - vmid: 9001
        node: pve1
        name: with-virtiofs
        template: true
        config:
          {
            ostype: l26,
            memory: '1024',
            net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
            smbios1: uuid=00000000-0000-4000-8000-000000009001,
            meta: 'creation-qemu=9.0.2,ctime=1780086400',
            virtiofs0: 'share,cache=auto',
          }
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 100M }]
