description: >-
  Four nodes with LVM-thin, ZFS and directory storage, Proxmox VE 9.2.11, recorded on 2026-12-26. The recording is a
  selection from a longer test, so steps create what each group needs. The nodes were emulated and their speed varied.
  It determines which transfers log progress, so steps also set the bandwidth.
pve: 9.2.11
addresses: { pve1: pve1, pve2: pve2, pve3: pve3, pve4: pve4 }
base: [four-nodes]

parts:
  - &lvm {
      id: local-lvm,
      type: lvmthin,
      nodes: [pve1, pve2, pve3],
      total: 6G,
      bandwidth: 2M,
      options: { vgname: pve, thinpool: data },
    }
  - &zfs {
      id: local-zfs,
      type: zfspool,
      nodes: [pve1, pve2, pve3],
      total: 7801049088,
      options: { pool: rpool/data, sparse: '1' },
    }
  - &uefi
    bios: ovmf
    boot: order=scsi0
    ciuser: admin
    cores: '1'
    description: Golden image – größe
    ipconfig0: ip=dhcp
    machine: q35
    memory: '128'
    meta: creation-qemu=10.0.13,ctime=1798264434
    net0: virtio=BC:24:11:83:21:AD,bridge=vmbr0
    ostype: l26
    scsihw: virtio-scsi-single
    smbios1: uuid=f2f6e587-8f2b-4654-ac30-e5b2d900b3e9
    tags: gold;linux
    vmgenid: 3850670d-77d7-49c9-8e83-1f5441e5cba8

series:
  new:
    start: [four-nodes, recorded-2/hub, uefi-templates]
    before:
      # The content of the pool was listed before the clone had created its fourth volume.
      linked clone on zfspool:
        - { do: fault-on, fault: { kind: slow-volumes, storage: local-zfs, ms: 4177 } }
      'linked clone on zfspool: final task status':
        - { do: fault-off }
      # The last volume was sent more slowly than the others. A concurrent copy has that effect.
      'offline migration of a linked clone on lvmthin: final task status':
        - { pause: 8 }
        - {
            do: add-guest,
            guest:
              { vmid: 998, node: pve1, disks: [{ key: scsi0, storage: local-lvm, size: 1G, data: 96M }] },
          }
        - request: { method: POST, path: /nodes/pve1/qemu/998/clone, body: newid=997 }
      offline migration of a template with an EFI disk on zfspool:
        - { do: set-storage, storage: { <<: *zfs, bandwidth: 400K } }
      'migration to a zfspool that is out of space: final task status':
        - {
            do: add-guest,
            guest:
              { vmid: 90013, node: pve3, disks: [{ key: scsi0, storage: local-zfs, size: 32M, data: 5M }] },
          }
        # Leaves 3 MiB on the target, like the quota.
        - {
            do: add-volume,
            volume:
              { storage: local-zfs, node: pve1, name: vm-999-disk-0, format: raw, size: 8G, data: 7431M },
          }
        - request: { method: POST, path: /nodes/pve3/qemu/90013/migrate, body: 'target=pve1', queriedBy: 41 }
      linked clone of a container template on lvmthin:
        - do: add-guest
          guest:
            vmid: 90003
            type: lxc
            node: pve1
            template: true
            disks: [{ key: rootfs, storage: local-lvm, size: 32M }]
            config:
              arch: amd64
              description: |
                template-hub-settings: fa81f3ec5dd0ac07

                template-hub: v1 kind=replica vmid=90003 source=9010 generation=56e76415145b3c47 build=56e76415145b3c47 token=iujdv384q58u5j4nawf9 guest=7fca10b83a935e29 sig=81d89c6c904804d99b6b7fbb8095c626 check=b09ac4cf
              memory: '64'
              net0: name=eth0,bridge=vmbr0,hwaddr=BC:24:11:70:84:3E,type=veth
              ostype: unmanaged
              swap: '512'
              unprivileged: '1'
      'migration of 40 MiB of data into a thin pool of 24 MiB ends with OK: final task status':
        - { do: set-storage, storage: { <<: *lvm, bandwidth: 4M } }
        - {
            do: set-storage,
            storage:
              {
                id: small,
                type: lvmthin,
                content: [images],
                nodes: [pve2],
                total: 24M,
                options: { vgname: pve, thinpool: small },
              },
          }
        - {
            do: add-guest,
            guest:
              { vmid: 90014, node: pve1, disks: [{ key: scsi0, storage: local-lvm, size: 48M, data: 40M }] },
          }
        - request:
            {
              method: POST,
              path: /nodes/pve1/qemu/90014/migrate,
              body: 'target=pve2&targetstorage=small',
              queriedBy: 47,
            }
        - request: { method: POST, path: /nodes/pve2/qemu/90014/template }
      thin pools of a node, token with Sys.Audit:
        - {
            do: set-storage,
            storage:
              {
                id: small2,
                type: lvmthin,
                content: [images],
                nodes: [pve2],
                total: 40M,
                options: { vgname: pve, thinpool: small2 },
              },
          }
      full clone on lvmthin:
        - {
            do: add-guest,
            guest:
              {
                vmid: 9026,
                node: pve1,
                template: true,
                disks: [{ key: scsi0, storage: local-lvm, size: 256M, data: 96M }],
              },
          }
      offline migration of a linked clone from lvmthin to dir:
        - request: { method: POST, path: /nodes/pve1/qemu/9026/clone, body: 'newid=821&full=0' }
      convert a linked clone on lvmthin to a template:
        - request: { method: POST, path: /nodes/pve1/qemu/9026/clone, body: 'newid=822&full=0' }
      full clone of 40 MiB of data into a thin pool of 24 MiB:
        - {
            do: set-storage,
            storage:
              {
                id: small3,
                type: lvmthin,
                content: [images],
                nodes: [pve1],
                total: 24M,
                options: { vgname: pve, thinpool: small3 },
              },
          }
        - {
            do: add-guest,
            guest:
              {
                vmid: 9024,
                node: pve1,
                template: true,
                disks: [{ key: scsi0, storage: local-lvm, size: 48M, data: 40M }],
              },
          }
      delete a template that has a linked clone on zfspool is refused:
        - {
            do: add-guest,
            guest:
              {
                vmid: 90001,
                node: pve2,
                template: true,
                disks: [{ key: scsi0, storage: local-zfs, size: 32M, data: 5M }],
              },
          }
        - request: { method: POST, path: /nodes/pve2/qemu/90001/clone, body: 'newid=810&full=0' }
      full clone on zfspool:
        - { do: set-storage, storage: *zfs }
        - {
            do: add-guest,
            guest:
              {
                vmid: 9020,
                node: pve3,
                template: true,
                disks: [{ key: scsi0, storage: local-zfs, size: 32M, data: 4M }],
              },
          }
      content of an empty sparse zvol of 32 GiB:
        - {
            do: add-guest,
            guest:
              {
                vmid: 9022,
                node: pve3,
                template: true,
                disks: [{ key: scsi0, storage: local-zfs, size: 32G, data: 0 }],
              },
          }

layers:
  four-nodes:
    name: lab
    version: 9.2.11
    qemu: 10.0.13
    nodes:
      - { name: pve1, ip: 10.77.0.11 }
      - { name: pve2, ip: 10.77.0.12 }
      - { name: pve3, ip: 10.77.0.13 }
      - { name: pve4, ip: 10.77.0.14 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, backup, import] }
      - { id: files, type: dir, path: /var/lib/files }
      - *lvm
      - *zfs
    users:
      - { id: root@pam, password: realpve-root }

  # Their disks are numbered from 1.
  uefi-templates:
    guests:
      - vmid: 9000
        node: pve1
        name: gold-lvm
        template: true
        config:
          <<: *uefi
          efidisk0: local-lvm:base-9000-disk-1,efitype=4m,pre-enrolled-keys=1,size=4M
          scsi0: local-lvm:base-9000-disk-2,discard=on,iothread=1,size=32M
          tpmstate0: local-lvm:base-9000-disk-3,size=4M,version=v2.0
          ide2: local-lvm:vm-9000-cloudinit,media=cdrom
      - vmid: 9001
        node: pve2
        name: gold-zfs
        template: true
        config:
          <<: *uefi
          efidisk0: local-zfs:base-9001-disk-1,efitype=4m,pre-enrolled-keys=1,size=1M
          scsi0: local-zfs:base-9001-disk-2,discard=on,iothread=1,size=32M
          tpmstate0: local-zfs:base-9001-disk-3,size=4M,version=v2.0
          ide2: local-zfs:vm-9001-cloudinit,media=cdrom
      - vmid: 9002
        node: pve4
        name: gold-dir
        template: true
        config:
          <<: *uefi
          efidisk0: files:9002/base-9002-disk-1.qcow2,efitype=4m,pre-enrolled-keys=1,size=528K
          scsi0: files:9002/base-9002-disk-2.qcow2,discard=on,iothread=1,size=32M
          tpmstate0: files:9002/base-9002-disk-3.raw,size=4M,version=v2.0
          ide2: files:9002/vm-9002-cloudinit.qcow2,media=cdrom
    volumes:
      - {
          storage: local-lvm,
          node: pve1,
          vmid: 9000,
          name: base-9000-disk-1,
          format: raw,
          size: 4M,
          data: 528K,
        }
      - {
          storage: local-lvm,
          node: pve1,
          vmid: 9000,
          name: base-9000-disk-2,
          format: raw,
          size: 32M,
          data: 5M,
        }
      - {
          storage: local-lvm,
          node: pve1,
          vmid: 9000,
          name: base-9000-disk-3,
          format: raw,
          size: 4M,
          data: 64K,
        }
      - {
          storage: local-lvm,
          node: pve1,
          vmid: 9000,
          name: vm-9000-cloudinit,
          format: raw,
          size: 4M,
          data: 28K,
        }
      - {
          storage: local-zfs,
          node: pve2,
          vmid: 9001,
          name: base-9001-disk-1,
          format: raw,
          size: 1M,
          data: 528K,
        }
      - {
          storage: local-zfs,
          node: pve2,
          vmid: 9001,
          name: base-9001-disk-2,
          format: raw,
          size: 32M,
          data: 5M,
        }
      - {
          storage: local-zfs,
          node: pve2,
          vmid: 9001,
          name: base-9001-disk-3,
          format: raw,
          size: 4M,
          data: 64K,
        }
      - {
          storage: local-zfs,
          node: pve2,
          vmid: 9001,
          name: vm-9001-cloudinit,
          format: raw,
          size: 4M,
          data: 28K,
        }
      - {
          storage: files,
          node: pve4,
          vmid: 9002,
          name: 9002/base-9002-disk-1.qcow2,
          format: qcow2,
          size: 528K,
          data: 528K,
        }
      - {
          storage: files,
          node: pve4,
          vmid: 9002,
          name: 9002/base-9002-disk-2.qcow2,
          format: qcow2,
          size: 32M,
          data: 5M,
        }
      - {
          storage: files,
          node: pve4,
          vmid: 9002,
          name: 9002/base-9002-disk-3.raw,
          format: raw,
          size: 4M,
          data: 64K,
        }
      - {
          storage: files,
          node: pve4,
          vmid: 9002,
          name: 9002/vm-9002-cloudinit.qcow2,
          format: qcow2,
          size: 4M,
          data: 28K,
        }
