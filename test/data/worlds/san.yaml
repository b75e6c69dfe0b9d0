# Proxmox VE 9 with shared thick LVM only.
clusters:
  - id: lab
    name: lab
    version: 9.3.1
    nodes:
      - { name: pve1, ip: 10.0.0.11, host: 127.0.0.11 }
      - { name: pve2, ip: 10.0.0.12, host: 127.0.0.12 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup, snippets] }
      - { id: san, type: lvm, shared: true, options: { vgname: san, snapshot-as-volume-chain: '1' } }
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
    guests:
      - vmid: 9000
        node: pve1
        name: debian-1.0.0
        template: true
        config:
          {
            ostype: l26,
            memory: '1024',
            net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
            smbios1: uuid=00000000-0000-4000-8000-000000009000,
            meta: 'creation-qemu=9.0.2,ctime=1780000000',
          }
        disks: [{ key: scsi0, storage: san, size: 2G, data: 100M }]
