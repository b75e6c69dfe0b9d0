description: >-
  Migrations from a two-node 8.4.21 cluster to a stand-alone 9.2.11 node, recorded on 2026-11-27. Both are simulated
  together, and each is named after its first node.
pve: 8.4.21
addresses: { pve1: pve1, pve2: pve2 }
base: [recorded-2/hub-machine, travellers]

series:
  remote-migrate:
    start: [recorded-2/hub-machine, travellers]
    before:
      # The previous migration left this source guest locked.
      "source with the README role's token (VM.Migrate), delete=1":
        - { do: set-guest, cluster: pve1, vmid: 801, config: { lock: null } }
        - { do: remove-guest, cluster: pve3, vmid: 505 }
      slow, to be stopped by DELETE of the task:
        - { do: remove-guest, cluster: pve3, vmid: 503 }
        - {
            do: add-guest,
            cluster: pve3,
            guest: &arrived { vmid: 510, node: pve3, name: x-two, template: true },
          }
        - { do: add-guest, cluster: pve3, guest: { <<: *arrived, vmid: 511, name: x-efi } }
        - { do: add-guest, cluster: pve3, guest: { <<: *arrived, vmid: 512, name: x-shared } }
        - { do: broadcast, cluster: pve3 }
      stop the task: [{ pause: 6 }]
      slow, network between the clusters cut for 25 s:
        - { do: set-guest, cluster: pve1, vmid: 808, config: { lock: null } }
    after:
      slow, worker to be killed -9 at the source:
        [{ pause: 6 }, { kill: 'slow, worker to be killed -9 at the source' }, { pause: 1 }]
      slow, network between the clusters cut for 25 s:
        - { pause: 3.5 }
        - { do: fault-on, cluster: pve1, fault: { kind: clusters-apart } }
        - { pause: 25 }
        - { do: fault-off, cluster: pve1, kind: clusters-apart }
        - { wait: 'slow, network between the clusters cut for 25 s' }

parts:
  - &vm
    memory: '64'
    cores: '1'
    kvm: '0'
    ostype: l26
    scsihw: virtio-scsi-single
    boot: order=scsi0;net0
    net0: virtio=BC:24:11:00:00:01,bridge=vmbr0,firewall=1
    meta: creation-qemu=7.2.22,ctime=1795810427
    smbios1: uuid=00000001-0000-4000-8000-000000000000
    vmgenid: 00000002-0000-4000-8000-000000000000
  - &golden
    <<: *vm
    agent: '1'
    boot: order=scsi0
    ciuser: lab
    ipconfig0: ip=dhcp
    tags: lab;base
    description: "golden image\nline 2 äöü # & % <b>"
  - &small { key: scsi0, storage: local, size: 16358K, format: qcow2 }
  - &large { key: scsi0, storage: local, size: 64M, format: qcow2 }

layers:
  travellers:
    guests:
      - vmid: 9000
        node: pve1
        name: deb12
        template: true
        config: *golden
        disks:
          - { <<: *large, options: 'discard=on,iothread=1' }
          - { key: ide2, storage: local, size: 4M, format: qcow2, cloudinit: true, options: size=4M }
      # Full clones of the template. Omitted for a series that creates them.
      - &deb12
        vmid: 800
        node: pve1
        name: x-deb12
        config: *golden
        disks:
          - { <<: *large, options: 'discard=on,iothread=1' }
          - { key: ide2, storage: local, size: 4M, format: qcow2, cloudinit: true, options: size=4M }
      - { <<: *deb12, vmid: 803, name: x-ci }
      - { vmid: 9010, node: pve1, name: dup, template: true, config: *vm, disks: [*small] }
      - { vmid: 9011, node: pve1, name: dup, template: true, config: *vm, disks: [*small] }
      - { vmid: 801, node: pve1, name: x-dup, config: *vm, disks: [*small] }
      - { vmid: 802, node: pve1, name: x-linked, config: *vm, disks: [{ <<: *small, base: 9010 }] }
      - {
          vmid: 804,
          node: pve1,
          name: x-two,
          config: *vm,
          disks: [*small, { <<: *small, key: scsi1, storage: fast }],
        }
      - vmid: 805
        node: pve1
        name: x-efi
        config: { <<: *vm, bios: ovmf }
        disks:
          - { key: efidisk0, storage: local, size: 528K, format: qcow2, options: 'efitype=4m' }
          - *small
          - { key: tpmstate0, storage: local, size: 4M, format: raw, options: version=v2.0 }
      - { vmid: 806, node: pve1, name: x-shared, config: *vm, disks: [{ <<: *small, storage: shared }] }
      - {
          vmid: 807,
          node: pve1,
          name: x-iso,
          config: { <<: *vm, ide2: 'local:iso/x.iso,media=cdrom' },
          disks: [*small],
        }
      - { vmid: 808, node: pve1, name: x-slow, config: *vm, disks: [*large] }
    volumes:
      - { storage: local, node: pve1, name: iso/x.iso, format: iso, content: iso, size: 1M }

---
description: The migration target, a stand-alone Proxmox VE 9.2.11 node.
pve: 9.2.11
addresses: { pve3: pve3 }
base: [pve-9.2.11/machine, recorded-2/hub, incoming]

series:
  remote-migrate:
    start: [pve-9.2.11/machine, recorded-2/hub, incoming]

layers:
  # Owner of the migration token. The notes in the recording list its privileges.
  incoming:
    users:
      - { id: mig@pve }
    tokens:
      - { user: mig@pve, id: t1, privsep: false }
    # All required privileges. Notes that list privileges override these.
    roles:
      - id: Noted
        privileges:
          - Sys.Audit
          - Sys.Incoming
          - VM.Allocate
          - Datastore.AllocateSpace
          - SDN.Use
          - VM.Config.CPU
          - VM.Config.Memory
          - VM.Config.Network
          - VM.Config.Options
          - VM.Config.HWType
          - VM.Config.Disk
          - VM.Config.CDROM
          - VM.Config.Cloudinit
    acl:
      - { path: /, id: mig@pve, role: Noted }
    guests:
      # The first migrated guest. Omitted for a series that migrates it.
      - vmid: 500
        node: pve3
        name: x-deb12
        template: true
        config:
          {
            memory: '64',
            cores: '1',
            kvm: '0',
            ostype: l26,
            tags: base;lab,
            net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0',
          }
        disks:
          - { key: scsi0, storage: local, size: 64M, format: qcow2 }
          - { key: ide2, storage: local, size: 4M, format: qcow2, cloudinit: true, options: size=4M }
