# Options that the token of a link may not set.
clusters:
  - id: lab
    name: lab
    version: 8.4.21
    nodes:
      - { name: pve1, ip: 10.0.0.11, host: 127.0.0.11 }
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
    volumes:
      [{ storage: local, node: pve1, name: snippets/vendor.yaml, format: raw, content: snippets, size: 4096 }]
    guests:
      - vmid: 9000
        node: pve1
        name: with-startup
        template: true
        config:
          {
            ostype: l26,
            memory: '1024',
            net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
            smbios1: uuid=00000000-0000-4000-8000-000000009000,
            meta: 'creation-qemu=9.0.2,ctime=1780000000',
            startup: 'order=2,up=30',
          }
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 100M }]
      - vmid: 9001
        node: pve1
        name: with-args
        template: true
        config:
          {
            ostype: l26,
            memory: '1024',
            net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
            smbios1: uuid=00000000-0000-4000-8000-000000009001,
            meta: 'creation-qemu=9.0.2,ctime=1780086400',
            args: '-cpu host,+vmx',
          }
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 100M }]
      - vmid: 9002
        node: pve1
        name: with-snippet
        template: true
        config:
          {
            ostype: l26,
            memory: '1024',
            net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
            smbios1: uuid=00000000-0000-4000-8000-000000009002,
            meta: 'creation-qemu=9.0.2,ctime=1780172800',
            cicustom: 'vendor=local:snippets/vendor.yaml',
          }
        disks: [{ key: scsi0, storage: local-lvm, size: 2G, data: 100M }]
  - id: edge
    name: edge
    version: 9.3.1
    host: 127.0.0.2
    nodes:
      - { name: edge1, ip: 10.0.1.11 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup, snippets] }
      - { id: local-lvm, type: lvmthin, options: { vgname: pve, thinpool: data } }
    users: [{ id: root@pam, password: secret }, { id: hub@pve }, { id: link@pve }]
    tokens:
      - { user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false }
      - { user: root@pam, id: admin, secret: 00000000-0000-4000-8000-000000000002, privsep: false }
      - { user: link@pve, id: lab, secret: 00000000-0000-4000-8000-000000000003, privsep: false }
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
      - {
          id: TemplateHubLink,
          privileges:
            [
              Sys.Audit,
              Sys.Incoming,
              VM.Allocate,
              VM.Config.CDROM,
              VM.Config.CPU,
              VM.Config.Cloudinit,
              VM.Config.Disk,
              VM.Config.HWType,
              VM.Config.Memory,
              VM.Config.Network,
              VM.Config.Options,
              Datastore.AllocateSpace,
              SDN.Use,
            ],
        }
    acl: [{ path: /, id: hub@pve, role: TemplateHub }, { path: /, id: link@pve, role: TemplateHubLink }]
