description: >-
  Two nodes, Proxmox VE 8.4.21, recorded on 2026-11-22. The installation was never reset, so each series starts from
  the final state of the previous one.
pve: 8.4.21
addresses: { 127.0.0.1: pve1, 127.0.0.2: pve2 }
base: [machine, people]
later: [after-rec2, after-rec3, before-rec4, after-rec4, before-rec6]

series:
  rec1:
    start: [machine]

  rec2:
    start: [machine, people]
    before:
      # Statistics were broadcast only once, just after the first guest was created.
      0: [{ do: fault-on, fault: { kind: stale-resources } }]
      4:
        - { do: fault-off, kind: stale-resources }
        - { do: broadcast }
        - { do: fault-on, fault: { kind: stale-resources } }
    after:
      31: [{ pause: 0.1 }, { wait: 31 }]

  rec3:
    start: [machine, people, after-rec2]
    after:
      'create 9041 : task log':
        - { do: write-data, vmid: 9040, bytes: 100M }
        - { do: write-data, vmid: 9041, bytes: 100M }
      'task status with raw unescaped UPID in path': [{ pause: 1.5 }]
      newid race 2: [{ wait: newid race 0 }, { wait: newid race 1 }, { wait: newid race 2 }]
      'full clone of a non-template VM (slow)': [{ pause: 0.5 }]
      clone to be stopped: [{ pause: 2 }]
      'config of the VM whose clone was stopped': [{ do: fault-on, fault: { kind: copy-fails } }]
      'clone that fails (qemu-img error) : task log': [{ do: fault-off, kind: copy-fails }]
      'clone whose worker is killed -9':
        [{ pause: 1.5 }, { kill: 'clone whose worker is killed -9' }, { pause: 0.5 }]
    together:
      - { exchanges: [newid race 0, newid race 2], winners: [newid race 0] }

  rec4:
    start: [machine, people, after-rec2, after-rec3, before-rec4]
    before:
      0:
        - { do: set-guest, vmid: 101, running: true, uptime: 57 }
        - { do: broadcast }
        - { do: fault-on, fault: { kind: stale-resources } }
      # A broadcast between the clone to 191 and the one to 193.
      'delete a linked clone':
        - { do: fault-off, kind: stale-resources }
        - { do: broadcast }
        - { do: fault-on, fault: { kind: stale-resources } }
    after:
      # The simulator does not support these requests, so the steps apply their effects.
      'shutdown with timeout (no guest OS)': [{ pause: 3 }]
      'resize disk': [{ do: resize-disk, vmid: 102, size: 2G }]
      'snapshot': [{ do: snapshot-guest, vmid: 102, name: s1 }]
      'via pve2: clone on pve1': [{ wait: 'via pve2: clone on pve1' }]

  rec6:
    start: [machine, people, after-rec2, after-rec3, before-rec4, after-rec4, before-rec6]
    after:
      'regenerate cloudinit': [{ do: fault-on, fault: { kind: slow-volumes, ms: 2000 } }]
      'slowstore-local-linked burst 10': [{ do: wait-all-tasks }]
      'slowstore-shared-linked burst 11': [{ do: wait-all-tasks }]
      'slowstore-shared-linked burst slowest: task log': [{ do: fault-off, kind: slow-volumes }]
    together:
      - exchanges: [2, 13]
        winners: [2, 4, 3, 5, 6, 7]
      - exchanges: [17, 28]
        winners: [17, 21, 22, 24, 26]

# Shared guest configurations and disks.
parts:
  - &bare
    memory: '64'
    kvm: '0'
    boot: ' '
    meta: creation-qemu=7.2.22,ctime=1795381568
    smbios1: uuid=00000001-0000-4000-8000-000000000000
    vmgenid: 00000002-0000-4000-8000-000000000000
  - &small { <<: *bare, boot: order=scsi0;net0, net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
  - &lab { <<: *small, cores: '1', scsihw: virtio-scsi-pci, ostype: l26, tags: lab;base }
  - &hello { <<: *lab, description: "hello\nworld" }
  - &local { key: scsi0, storage: local, size: 1G, format: qcow2 }
  - &shared { key: scsi0, storage: shared, size: 1G, format: qcow2 }

layers:
  machine:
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
          rootfs: &disk { total: 270553174016, used: 30468194304 },
        }
      - { name: pve2, id: 2, ip: 10.99.0.12, cpus: 2, memory: 25276510208, rootfs: *disk }
    storages:
      - {
          id: local,
          type: dir,
          path: /var/lib/vz,
          content: [images, rootdir, iso, vztmpl, backup, snippets],
          total: 270553174016,
          used: 30468194304,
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
          used: 30468194304,
          reserved: 161608880128,
        }
    users:
      - { id: root@pam, password: realpve-root }
    # Guests that were created and deleted before rec1.
    tasks:
      - { node: pve1, type: qmcreate, id: '9000', startTime: 1795381445, endTime: 1795381445, exitStatus: OK }
      - {
          node: pve1,
          type: qmtemplate,
          id: '9000',
          startTime: 1795381446,
          endTime: 1795381446,
          exitStatus: OK,
        }
      - { node: pve1, type: qmclone, id: '9000', startTime: 1795381447, endTime: 1795381447, exitStatus: OK }
      - { node: pve1, type: qmclone, id: '9000', startTime: 1795381448, endTime: 1795381448, exitStatus: OK }
      - { node: pve1, type: qmdestroy, id: '101', startTime: 1795381449, endTime: 1795381449, exitStatus: OK }
      - { node: pve1, type: qmdestroy, id: '102', startTime: 1795381449, endTime: 1795381449, exitStatus: OK }
      - {
          node: pve1,
          type: qmdestroy,
          id: '9000',
          startTime: 1795381449,
          endTime: 1795381449,
          exitStatus: OK,
        }

  # Created by rec1.
  people:
    users:
      - { id: low@pve, password: low-password1 }
      - { id: off@pve, password: off-password1, enabled: false }
    tokens:
      - { user: root@pam, id: full, secret: 7616cca7-8e8b-473a-8229-b73d5869e78d, privsep: false, comment: x }
      - { user: root@pam, id: sep, secret: 489c1856-7db6-431e-bf20-86f883136f04, privsep: true }
      - { user: root@pam, id: exp, secret: e0a0453f-08b2-4884-aad8-200c086a1b06, privsep: false, expire: 1 }

  # Created by rec2.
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
      - { vmid: 9000, node: pve1, name: tmpl-a, template: true, config: *hello, disks: [*local] }
      - { vmid: 9010, node: pve1, name: plain, config: *small, disks: [*local] }
      - { vmid: 9020, node: pve1, name: tmpl-shared, template: true, config: *small, disks: [*shared] }
      - { vmid: 9030, node: pve1, name: nodisk, config: *bare }
      - {
          vmid: 101,
          node: pve1,
          name: linked1,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
      - { vmid: 102, node: pve1, name: full1, config: { <<: *lab, description: 'my descr' }, disks: [*local] }
      - {
          vmid: 103,
          node: pve1,
          name: Copy-of-VM-tmpl-a,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
      - {
          vmid: 104,
          node: pve1,
          name: Copy-of-VM-tmpl-a,
          config: *hello,
          disks: [{ key: scsi0, storage: shared, size: 1G, format: raw }],
        }
      - { vmid: 105, node: pve1, name: fromplain, config: *small, disks: [*local] }
      - {
          vmid: 151,
          node: pve2,
          name: onpve2,
          config: *small,
          disks: [{ key: scsi0, storage: shared, size: 1G, format: qcow2, base: 9020 }],
        }
      - { vmid: 152, node: pve2, name: onpve2f, config: *small, disks: [*shared] }
      - {
          vmid: 153,
          node: pve1,
          name: Copy-of-VM-tmpl-shared,
          config: *small,
          disks: [{ key: scsi0, storage: shared, size: 1G, format: qcow2, base: 9020 }],
        }
      - {
          vmid: 154,
          node: pve1,
          name: inpool,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
      - { vmid: 155, node: pve1, name: Copy-of-VM-nodisk, config: *bare }
      - {
          vmid: 156,
          node: pve1,
          name: linked1,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
      - { vmid: 157, node: pve1, name: jsonclone, config: *hello, disks: [*local] }
      - {
          vmid: 160,
          node: pve1,
          name: Copy-of-VM-tmpl-a,
          config: *hello,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9000 }],
        }
    tasks:
      - { upid: 'UPID:pve1:00000146:00037FD3:6B035940:qmcreate:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000152:00037FFF:6B035941:qmcreate:9010:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:0000015B:00038027:6B035941:qmcreate:9020:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000164:0003804D:6B035942:qmcreate:9030:root@pam:', seconds: 1, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:00000167:00038075:6B035942:qmtemplate:9000:root@pam:',
          seconds: 1,
          exitStatus: 'OK',
        }
      - {
          upid: 'UPID:pve1:0000016E:000380A1:6B035942:qmtemplate:9020:root@pam:',
          seconds: 1,
          exitStatus: 'OK',
        }
      - {
          upid: 'UPID:pve1:00000174:000380CA:6B035943:qmstart:9000:root@pam:',
          seconds: 0,
          exitStatus: "you can't start a vm if it's a template",
        }
      - { upid: 'UPID:pve1:00000175:000380DB:6B035943:qmclone:9000:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000181:00038102:6B035943:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000195:0003812A:6B035944:qmclone:9000:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000001A0:00038154:6B035944:qmclone:9000:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000001B2:0003817D:6B035945:qmclone:9010:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000001C5:000381BF:6B035945:qmclone:9020:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000001D0:000381E8:6B035946:qmclone:9020:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000001EF:00038216:6B035946:qmclone:9020:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000001FB:0003824A:6B035947:qmclone:9000:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000207:00038272:6B035947:qmclone:9030:root@pam:', seconds: 0, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000208:0003829A:6B035947:qmclone:9000:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000215:000382C1:6B035948:qmclone:9000:root@pam:', seconds: 0, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:00000229:000382EE:6B035948:qmdestroy:9000:root@pam:',
          seconds: 0,
          exitStatus: "base volume 'local:9000/base-9000-disk-0.qcow2' is still in use by linked cloned",
        }
      - { upid: 'UPID:pve1:00000255:00038338:6B035949:qmclone:9000:low@pve:', seconds: 0, exitStatus: 'OK' }

  # Created by rec3.
  after-rec3:
    guests:
      - {
          vmid: 9040,
          node: pve1,
          name: data9040,
          template: true,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 9041,
          node: pve1,
          name: data9041,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 170,
          node: pve1,
          name: slow1,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 171,
          node: pve1,
          name: slow2,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 172,
          node: pve1,
          name: par-linked,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9040 }],
        }
      - {
          vmid: 175,
          node: pve1,
          name: race0,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9040 }],
        }
      - {
          vmid: 180,
          node: pve1,
          name: Copy-of-VM-data9041,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      - {
          vmid: 181,
          node: pve1,
          name: Copy-of-VM-data9041,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, data: 100M }],
        }
      # Left over from a killed clone: no configuration references its volume.
      - vmid: 187
        node: pve1
        config: { lock: clone, description: ' qmclone temporary file' }
    volumes:
      - { storage: local, node: pve1, name: 187/vm-187-disk-0.qcow2, vmid: 187, format: qcow2, size: 1G }
    tasks:
      - { upid: 'UPID:pve1:00000289:0003AAD7:6B0359AE:qmcreate:9040:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000290:0003AAFE:6B0359AF:qmcreate:9041:root@pam:', seconds: 0, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:000002A1:0003AB70:6B0359B0:qmtemplate:9040:root@pam:',
          seconds: 0,
          exitStatus: 'OK',
        }
      - { upid: 'UPID:pve1:000002A7:0003AB97:6B0359B0:qmclone:9040:root@pam:', seconds: 52, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:000002B6:0003AC3A:6B0359B2:qmdestroy:170:root@pam:',
          seconds: 10,
          exitStatus: "can't lock file '/var/lock/qemu-server/lock-170.conf' - got timeout",
        }
      - {
          upid: 'UPID:pve1:000002BB:0003B045:6B0359BC:qmstart:170:root@pam:',
          seconds: 10,
          exitStatus: "can't lock file '/var/lock/qemu-server/lock-170.conf' - got timeout",
        }
      - { upid: 'UPID:pve1:000002C8:0003BC10:6B0359DB:qmclone:9040:root@pam:', seconds: 51, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000002CA:0003BC16:6B0359DB:qmclone:9040:root@pam:', seconds: 0, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:000002F2:0003C007:6B0359E5:qmdestroy:9040:root@pam:',
          seconds: 10,
          exitStatus: "can't lock file '/var/lock/qemu-server/lock-9040.conf' - got timeout",
        }
      - { upid: 'UPID:pve1:00000308:0003D040:6B035A0E:qmclone:9040:root@pam:', seconds: 1, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:0000030A:0003D042:6B035A0E:qmclone:9040:root@pam:',
          seconds: 1,
          exitStatus: 'unable to create VM 175: config file already exists',
        }
      - {
          upid: 'UPID:pve1:00000309:0003D042:6B035A0E:qmclone:9040:root@pam:',
          seconds: 1,
          exitStatus: 'unable to create VM 175: config file already exists',
        }
      - { upid: 'UPID:pve1:00000318:0003D078:6B035A0F:qmclone:9041:root@pam:', seconds: 64, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000333:0003D0AE:6B035A0F:qmclone:9041:root@pam:', seconds: 65, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:00000353:0003D49F:6B035A19:qmdestroy:9041:root@pam:',
          seconds: 10,
          exitStatus: "can't lock file '/var/lock/qemu-server/lock-9041.conf' - got timeout",
        }
      - {
          upid: 'UPID:pve1:00000376:0003E9E4:6B035A50:qmclone:9040:root@pam:',
          seconds: 1,
          exitStatus: "clone failed: copy failed: command '/usr/bin/qemu-img convert -p -n -r 5120K -f qcow2 -O qcow2 /var/lib/vz/images/9040/base-9040-disk-0.qcow2 zeroinit:/var/lib/vz/images/185/vm-185-disk-0.qcow2' failed: interrupted by signal",
        }
      - {
          upid: 'UPID:pve1:0000038C:0003EB28:6B035A53:qmclone:9040:root@pam:',
          seconds: 1,
          exitStatus: "clone failed: copy failed: command '/usr/bin/qemu-img convert -p -n -f qcow2 -O qcow2 /var/lib/vz/images/9040/base-9040-disk-0.qcow2 zeroinit:/var/lib/vz/images/186/vm-186-disk-0.qcow2' failed: exit code 1",
        }
      - { upid: 'UPID:pve1:0000039A:0003EBB4:6B035A55:qmclone:9040:root@pam:', seconds: 1 }
      - {
          upid: 'UPID:pve1:000003AE:0003EC84:6B035A57:qmdestroy:187:root@pam:',
          seconds: 1,
          exitStatus: 'VM is locked (clone)',
        }

  # VM 101 was started, at the fourth attempt.
  before-rec4:
    tasks:
      - {
          node: pve1,
          type: qmstart,
          id: '101',
          startTime: 1795381934,
          endTime: 1795381935,
          exitStatus: 'start failed: QEMU exited with code 1',
        }
      - {
          node: pve1,
          type: qmstart,
          id: '101',
          startTime: 1795381944,
          endTime: 1795381945,
          exitStatus: 'start failed: QEMU exited with code 1',
        }
      - {
          node: pve1,
          type: qmstart,
          id: '101',
          startTime: 1795381954,
          endTime: 1795381955,
          exitStatus: 'start failed: QEMU exited with code 1',
        }
      - { node: pve1, type: qmstart, id: '101', startTime: 1795381964, endTime: 1795381965, exitStatus: 'OK' }

  # Changed by rec4.
  after-rec4:
    guests:
      - { vmid: 103, gone: true }
      - { vmid: 105, gone: true }
      - { vmid: 9010, node: pve2, name: plain, config: *small, disks: [*local] }
      - { vmid: 9030, node: pve2, name: nodisk, config: *bare }
      - {
          vmid: 153,
          node: pve2,
          name: Copy-of-VM-tmpl-shared,
          config: *small,
          disks: [{ key: scsi0, storage: shared, size: 1G, format: qcow2, base: 9020 }],
        }
      - {
          vmid: 191,
          node: pve1,
          name: Copy-of-VM-renamed,
          config: { <<: *lab, cores: '2', memory: '128', tags: a;b;c },
          disks: [{ key: scsi0, storage: local, size: 2G, format: qcow2 }],
        }
      - {
          vmid: 193,
          node: pve1,
          name: Copy-of-VM-data9040,
          config: *small,
          disks: [{ key: scsi0, storage: local, size: 1G, format: qcow2, base: 9040 }],
        }
      - vmid: 102
        node: pve1
        name: renamed
        config:
          {
            memory: '128',
            kvm: '0',
            cores: '2',
            scsihw: virtio-scsi-pci,
            ostype: l26,
            boot: order=scsi0;net0,
            tags: a;b;c,
            meta: 'creation-qemu=7.2.22,ctime=1795381568',
            smbios1: uuid=00000066-0000-4000-8000-000000000000,
            vmgenid: 00010066-0000-4000-8000-000000000000,
            net0: 'virtio=BC:24:11:00:00:66,bridge=vmbr0',
            parent: s1,
          }
        disks:
          - { key: scsi0, storage: local, size: 2G, format: qcow2 }
        snapshots:
          - name: s1
            time: 1795382028
            config:
              {
                memory: '128',
                kvm: '0',
                cores: '2',
                scsihw: virtio-scsi-pci,
                ostype: l26,
                boot: order=scsi0;net0,
                tags: a;b;c,
                name: renamed,
                scsi0: 'local:102/vm-102-disk-0.qcow2,size=2G',
              }
    tasks:
      - {
          upid: 'UPID:pve1:00000485:00043077:6B035B05:qmstart:101:root@pam:',
          seconds: 1,
          exitStatus: 'VM 101 already running',
        }
      - {
          upid: 'UPID:pve1:0000048A:00043105:6B035B06:qmshutdown:101:root@pam:',
          seconds: 10,
          exitStatus: 'VM quit/powerdown failed - got timeout',
        }
      - { upid: 'UPID:pve1:0000048C:00043244:6B035B09:qmstop:101:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000491:000432C7:6B035B0A:qmstop:101:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000492:000432D3:6B035B0B:qmconfig:102:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:00000494:00043308:6B035B0B:resize:102:root@pam:', seconds: 1, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:0000049C:0004332E:6B035B0C:resize:102:root@pam:',
          seconds: 1,
          exitStatus: 'shrinking disks is not supported',
        }
      - {
          upid: 'UPID:pve1:0000049E:00043332:6B035B0C:resize:102:root@pam:',
          seconds: 1,
          exitStatus: "disk 'scsi7' does not exist",
        }
      - {
          upid: 'UPID:pve1:000004A2:00043336:6B035B0C:qmsnapshot:102:root@pam:',
          seconds: 1,
          exitStatus: 'OK',
        }
      - { upid: 'UPID:pve1:000004AC:00043365:6B035B0C:qmclone:102:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000004C2:00043392:6B035B0D:qmdestroy:103:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000004C8:000433BB:6B035B0D:qmdestroy:105:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000004CC:000433EC:6B035B0D:qmclone:9040:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000004D9:00043416:6B035B0E:qmigrate:9030:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000004DC:00043499:6B035B0F:qmigrate:153:root@pam:', seconds: 1, exitStatus: 'OK' }
      - { upid: 'UPID:pve1:000004DF:0004351B:6B035B10:qmigrate:9010:root@pam:', seconds: 1, exitStatus: 'OK' }
      - {
          upid: 'UPID:pve1:000004F3:000437F8:6B035B18:qmigrate:9000:root@pam:',
          seconds: 1,
          exitStatus: 'migration aborted',
        }
      - {
          upid: 'UPID:pve1:00000530:0004385D:6B035B19:qmigrate:160:root@pam:',
          seconds: 1,
          exitStatus: 'migration aborted',
        }

  # Changes between rec4 and rec6.
  before-rec6:
    acl:
      - { path: /vms/160, id: low@pve, role: PVEVMAdmin, gone: true }
    tokens:
      - { user: low@pve, id: t1, privsep: true }
    guests:
      - { vmid: 160, gone: true }
      - vmid: 9050
        node: pve1
        name: lag
        template: true
        config: { memory: '64', boot: ' ', meta: 'creation-qemu=7.2.22,ctime=1795382100' }
      - vmid: 102
        node: pve1
        name: renamed
        config:
          {
            memory: '128',
            kvm: '0',
            cores: '2',
            scsihw: virtio-scsi-pci,
            ostype: l26,
            boot: order=scsi0;net0,
            tags: a;b;c,
            meta: 'creation-qemu=7.2.22,ctime=1795381568',
            smbios1: uuid=00000066-0000-4000-8000-000000000000,
            vmgenid: 00010066-0000-4000-8000-000000000000,
            net0: 'virtio=BC:24:11:00:00:66,bridge=vmbr0',
            parent: s1,
            ciuser: bob,
            cipassword: secret,
            ipconfig0: 'ip=10.0.0.5/24,gw=10.0.0.1',
            sshkeys: ssh-ed25519%20AAAAC3NzaC1lZDI1NTE5AAAAIAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA%20bob%40lab,
          }
        disks:
          - { key: scsi0, storage: local, size: 2G, format: qcow2 }
          - { key: ide2, storage: local, size: 4M, format: qcow2, cloudinit: true }
        snapshots:
          - name: s1
            time: 1795382028
            config:
              {
                memory: '128',
                kvm: '0',
                cores: '2',
                scsihw: virtio-scsi-pci,
                ostype: l26,
                boot: order=scsi0;net0,
                tags: a;b;c,
                name: renamed,
                scsi0: 'local:102/vm-102-disk-0.qcow2,size=2G',
              }
