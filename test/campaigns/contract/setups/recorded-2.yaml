description: >-
  Two nodes, Proxmox VE 8.4.21, recorded on 2026-11-27. The recording names callers and nodes; disks are 16358 KiB.
pve: 8.4.21
addresses: { pve1: pve1, pve2: pve2 }
base: [hub-machine, host-bound]

series:
  new:
    start: [hub-machine, host-bound]

parts:
  - &privileges
    - VM.Audit
    - VM.Clone
    - VM.Allocate
    - VM.Migrate
    - VM.Config.Options
    - VM.Config.CDROM
    - VM.Config.Disk
    - Datastore.Audit
    - Datastore.AllocateSpace
    - SDN.Use
    - Sys.Audit
    - Pool.Audit
  - &template
    memory: '64'
    boot: order=scsi0
    meta: creation-qemu=7.2.22,ctime=1795812000
    smbios1: uuid=00000001-0000-4000-8000-000000000000
    vmgenid: 00000002-0000-4000-8000-000000000000
  - &disk { key: scsi0, storage: local, size: 16358K, format: qcow2 }

layers:
  # The nodes, with a Template Hub account that has the documented role.
  hub-machine:
    name: realpve
    version: 8.4.21
    qemu: 7.2.22
    repoid: 2606ac850d46da29
    configVersion: 2
    nodes:
      - {
          name: pve1,
          id: 1,
          ip: 10.99.0.11,
          cpus: 2,
          memory: 25276510208,
          rootfs: &rootfs { total: 270553174016, used: 30468194304 },
        }
      - { name: pve2, id: 2, ip: 10.99.0.12, cpus: 2, memory: 25276510208, rootfs: *rootfs }
    storages:
      - {
          id: local,
          type: dir,
          path: /var/lib/vz,
          content: [images, rootdir, iso, vztmpl, backup, snippets],
          total: 270553174016,
          used: 30468194304,
          reserved: 161608880128,
        }
      - {
          id: fast,
          type: dir,
          path: /var/lib/fast,
          content: [images, iso, snippets],
          total: 270553174016,
          used: 30468194304,
          reserved: 161608880128,
        }
      - {
          id: shared,
          type: dir,
          path: /mnt/pve/shared,
          shared: true,
          content: [images, iso, backup, snippets],
          total: 270553174016,
          used: 30468194304,
          reserved: 161608880128,
        }
    users:
      - { id: root@pam, password: realpve-root }
      - { id: template-hub@pve }
    tokens:
      - { user: root@pam, id: full, privsep: false }
      - { user: template-hub@pve, id: hub, privsep: false }
    roles:
      - { id: TemplateHub, privileges: *privileges }
    acl:
      - { path: /, id: template-hub@pve, role: TemplateHub }

  # Templates with root-only options.
  host-bound:
    guests:
      - {
          vmid: 9040,
          node: pve1,
          name: hook,
          template: true,
          config: { <<: *template, hookscript: 'local:snippets/h.sh' },
          disks: [*disk],
        }
      - {
          vmid: 9042,
          node: pve1,
          name: usb,
          template: true,
          config: { <<: *template, usb0: 'host=1234:5678' },
          disks: [*disk],
        }
      - {
          vmid: 9043,
          node: pve1,
          name: args,
          template: true,
          config: { <<: *template, args: '-no-hpet' },
          disks: [*disk],
        }
    volumes:
      - { storage: local, node: pve1, name: snippets/h.sh, format: snippet, content: snippets, size: 64 }

---
description: One stand-alone node, Proxmox VE 9.2.11, recorded on 2026-11-27.
pve: 9.2.11
addresses: { pve3: pve3 }
base: [pve-9.2.11/machine, hub, hooked]

series:
  new:
    start: [pve-9.2.11/machine, hub, hooked]

layers:
  hub:
    users:
      - { id: template-hub@pve }
    tokens:
      - { user: root@pam, id: full, privsep: false }
      - { user: template-hub@pve, id: hub, privsep: false }
    roles:
      - id: TemplateHub
        privileges:
          - VM.Audit
          - VM.Clone
          - VM.Allocate
          - VM.Migrate
          - VM.Config.Options
          - VM.Config.CDROM
          - VM.Config.Disk
          - Datastore.Audit
          - Datastore.AllocateSpace
          - SDN.Use
          - Sys.Audit
          - Pool.Audit
    acl:
      - { path: /, id: template-hub@pve, role: TemplateHub }

  hooked:
    guests:
      - {
          vmid: 850,
          node: pve3,
          name: hook,
          config: { memory: '64', boot: ' ', hookscript: 'local:snippets/h.sh' },
        }
    volumes:
      - { storage: local, node: pve3, name: snippets/h.sh, format: snippet, content: snippets, size: 64 }
