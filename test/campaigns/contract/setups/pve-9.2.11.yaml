description: >-
  One stand-alone node, Proxmox VE 9.2.11, recorded on 2026-11-22. Each series continues from the previous one.
pve: 9.2.11
addresses: { 127.0.0.3: pve3 }
base: [machine, people]
later: [after-rec2, after-rec3]

series:
  rec1-pve9:
    start: [machine]

  rec2-pve9:
    start: [machine, people]
    before:
      # Statistics were broadcast only once, just after the first guest was created.
      0: [{ do: fault-on, fault: { kind: stale-resources } }]
      5:
        - { do: fault-off, kind: stale-resources }
        - { do: broadcast }
        - { do: fault-on, fault: { kind: stale-resources } }
    after:
      30: [{ pause: 0.1 }, { wait: 30 }]

# Shared guest configurations and disks.
parts:
  - &bare
    memory: '64'
    kvm: '0'
    boot: ' '
    meta: creation-qemu=7.2.22,ctime=1795382525
    smbios1: uuid=00000001-0000-4000-8000-000000000000
    vmgenid: 00000002-0000-4000-8000-000000000000
  - &small { <<: *bare, boot: order=scsi0;net0, net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
  - &lab { <<: *small, cores: '1', scsihw: virtio-scsi-pci, ostype: l26, tags: base;lab }
  - &hello { <<: *lab, description: "hello\nworld" }
  - &local { key: scsi0, storage: local, size: 1G, format: qcow2 }
  - &shared { key: scsi0, storage: shared, size: 1G, format: qcow2 }

layers:
  machine:
    name: null
    version: 9.2.11
    qemu: 7.2.22
    repoid: 14a22df35955d97d
    nodes:
      - {
          name: pve3,
          ip: 10.99.0.13,
          cpus: 2,
          memory: 25276510208,
          rootfs: { total: 270553174016, used: 33008078848 },
        }
    storages:
      - {
          id: local,
          type: dir,
          path: /var/lib/vz,
          content: [images, rootdir, iso, vztmpl, backup, snippets],
          total: 270553174016,
          used: 33008078848,
          reserved: 161608880128,
          options: { prune-backups: keep-all=1 },
        }
      - {
          id: shared,
          type: dir,
          path: /mnt/pve/shared,
          shared: true,
          content: [images, iso, backup, snippets],
          total: 270553174016,
          used: 33008078848,
          reserved: 161608880128,
        }
    users:
      - { id: root@pam, password: realpve-root }

  # Created by rec1-pve9.
  people:
    users:
      - { id: low@pve, password: low-password1 }
      - { id: off@pve, password: off-password1, enabled: false }
    tokens:
      - { user: root@pam, id: full, secret: 02493a4b-f381-485f-85aa-e823569f4f7d, privsep: false, comment: x }
      - { user: root@pam, id: sep, secret: a572d2e3-bb30-4292-9334-defc7692c725, privsep: true }
      - { user: root@pam, id: exp, secret: 2e77f115-3b15-4e3a-aed7-47b9dc8ce906, privsep: false, expire: 1 }

  # Created by rec2-pve9.
  after-rec2:
    roles:
      - { id: Cloner, privileges: [VM.Clone, VM.Audit] }
    acl:
      - { path: /vms/9000, id: low@pve, role: Cloner }
      - { path: /vms/160, id: low@pve, role: PVEVMAdmin }
      - { path: /storage/local, id: low@pve, role: PVEDatastoreUser }
      - { path: /sdn/zones/localnetwork, id: low@pve, role: PVESDNUser }
    pools:
      - { id: p1, guests: [154] }
    guests:
      - { vmid: 9000, node: pve3, name: tmpl-a, template: true, config: *hello, disks: [*local] }
      - { vmid: 9010, node: pve3, name: plain, config: *small, disks: [*local] }
      - { vmid: 9020, node: pve3, name: tmpl-shared, template: true, config: *small, disks: [*shared] }
      - { vmid: 9030, node: pve3, name: nodisk, config: *bare }
      - {
          vmid: 101,
          node: pve3,
          name: linked1,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
      - { vmid: 102, node: pve3, name: full1, config: { <<: *lab, description: 'my descr' }, disks: [*local] }
      - {
          vmid: 103,
          node: pve3,
          name: Copy-of-VM-tmpl-a,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
      - {
          vmid: 104,
          node: pve3,
          name: Copy-of-VM-tmpl-a,
          config: *hello,
          disks: [{ key: scsi0, storage: shared, size: 1G, format: raw }],
        }
      - { vmid: 105, node: pve3, name: fromplain, config: *small, disks: [*local] }
      - {
          vmid: 153,
          node: pve3,
          name: Copy-of-VM-tmpl-shared,
          config: *small,
          disks: [{ key: scsi0, storage: shared, size: 1G, format: qcow2, base: 9020 }],
        }
      - {
          vmid: 154,
          node: pve3,
          name: inpool,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
      - { vmid: 155, node: pve3, name: Copy-of-VM-nodisk, config: *bare }
      - {
          vmid: 156,
          node: pve3,
          name: linked1,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
      - { vmid: 157, node: pve3, name: jsonclone, config: *hello, disks: [*local] }
      - {
          vmid: 160,
          node: pve3,
          name: Copy-of-VM-tmpl-a,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
    tasks:
      - { upid: 'UPID:pve3:000000E4:0004F579:6B035CFD:qmcreate:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:000000F1:0004F5AB:6B035CFD:qmcreate:9010:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:000000FA:0004F5D1:6B035CFE:qmcreate:9020:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000103:0004F5F7:6B035CFE:qmcreate:9030:root@pam:', seconds: 1, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve3:00000106:0004F61C:6B035CFF:qmtemplate:9000:root@pam:',
          seconds: 1,
          exitStatus: 'OK',
        }
      - {
          upid: 'UPID:pve3:0000010C:0004F649:6B035CFF:qmtemplate:9020:root@pam:',
          seconds: 1,
          exitStatus: 'OK',
        }
      - {
          upid: 'UPID:pve3:00000113:0004F671:6B035CFF:qmstart:9000:root@pam:',
          seconds: 1,
          exitStatus: "you can't start a vm if it's a template",
        }
      - { upid: 'UPID:pve3:00000114:0004F681:6B035D00:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000121:0004F6A6:6B035D00:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000135:0004F6D1:6B035D00:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000142:0004F6F8:6B035D01:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000154:0004F71F:6B035D01:qmclone:9010:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:0000016A:0004F769:6B035D02:qmclone:9020:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000176:0004F797:6B035D02:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000183:0004F7BF:6B035D03:qmclone:9030:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000184:0004F7C7:6B035D03:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve3:00000190:0004F7EF:6B035D03:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve3:000001AA:0004F81B:6B035D04:qmdestroy:9000:root@pam:',
          seconds: 1,
          exitStatus: "base volume 'local:9000/base-9000-disk-0.qcow2' is still in use by linked cloned",
        }
      - { upid: 'UPID:pve3:000001D8:0004F868:6B035D04:qmclone:9000:low@pve:', seconds: 1, exitStatus: 'OK' }

  # Created by rec3, as on 8.4. Used by series that continue from that state.
  after-rec3:
    guests:
      - {
          vmid: 9040,
          node: pve3,
          name: data9040,
          template: true,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 9041,
          node: pve3,
          name: data9041,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 170,
          node: pve3,
          name: slow1,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 171,
          node: pve3,
          name: slow2,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 172,
          node: pve3,
          name: par-linked,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9040 }],
        }
      - {
          vmid: 175,
          node: pve3,
          name: race0,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9040 }],
        }
      - {
          vmid: 180,
          node: pve3,
          name: Copy-of-VM-data9041,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 181,
          node: pve3,
          name: Copy-of-VM-data9041,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      # Left over from a killed clone: no configuration references its volume.
      - vmid: 187
        node: pve3
        config: { lock: clone, description: ' qmclone temporary file' }
    volumes:
      - { storage: local, node: pve3, name: 187/vm-187-disk-0.qcow2, vmid: 187, format: qcow2, size: 1G }
