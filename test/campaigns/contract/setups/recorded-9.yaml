description: >-
  Three nodes with directory storage, Proxmox VE 9.3.1, recorded on 2027-01-08. The lab changed between the series.
pve: 9.3.1
addresses: { pve1: pve1, pve2: pve2, pve3: pve3 }
base: [three-nodes]

parts:
  - &disk { key: scsi0, storage: guests, size: 32M, data: 324K }
  - &vm { node: pve1, template: true, disks: [*disk] }
  - &container
    type: lxc
    node: pve1
    template: true
    disks: [{ key: rootfs, storage: guests, size: 32M }]
  - &directory { type: dir, content: [images, rootdir], options: { preallocation: 'off' } }

series:
  version: { start: [three-nodes, replicas] }
  nextid: { start: [three-nodes, replicas], awaitsTasks: true }
  cloud-init:
    start: [three-nodes, password]
    before:
      the standard role sets ciuser: [{ wait: 0 }]
  identity-qemu:
    start: [three-nodes, later-replicas]
    awaitsTasks: true
    before:
      the identity was removed from the file, to imitate a guest from 9.2:
        - { do: set-guest, vmid: 400, config: { meta: 'creation-qemu=11.1.3,ctime=1799417838' } }
  identity-lxc:
    start: [three-nodes, later-replicas]
    awaitsTasks: true
    before:
      meta was removed from the file, to imitate a guest from 9.2:
        - { do: set-guest, vmid: 430, config: { meta: null } }
  clone-placeholder:
    start: [three-nodes, later-originals]
    before:
      0:
        - { do: fault-on, fault: { kind: worker-killed, type: qmclone, afterMs: 3000 } }
        - {
            do: set-storage,
            storage: { <<: *directory, id: guests, path: /var/lib/vz/guests, bandwidth: 1M },
          }
        - request: { method: POST, path: /nodes/pve1/qemu/303/clone, body: newid=90008&full=1 }
  next-id-unique: { start: [three-nodes, deletions], awaitsTasks: true }
  next-id-range: { start: [three-nodes, deletions, later-replicas], awaitsTasks: true }
  content-types:
    start: [three-nodes, later-originals, stray-disk]
    awaitsTasks: true
  token-policy:
    start: [three-nodes]
    before:
      # No task dates this series, so its replay starts on 2026-11-22.
      0: [{ pause: 4113585 }]

layers:
  three-nodes:
    name: lab
    version: 9.3.1
    options: { mac_prefix: 'BC:24:11' }
    nodes:
      - { name: pve1, ip: 10.93.0.1, cpus: 2 }
      - { name: pve2, ip: 10.93.0.2, cpus: 2 }
      - { name: pve3, ip: 10.93.0.3, cpus: 2 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, snippets, backup] }
      - { <<: *directory, id: guests, path: /var/lib/vz/guests }
      - { <<: *directory, id: spare, path: /var/lib/spare }
    users:
      - { id: root@pam }
      - { id: template-hub@pve }
      - { id: low@pve }
    tokens:
      - { user: root@pam, id: test, privsep: false }
      - { user: template-hub@pve, id: hub, privsep: false }
    roles:
      # The role that `init` printed before it had VM.Config.Cloudinit.
      - id: TemplateHub
        privileges:
          [
            Datastore.AllocateSpace,
            Datastore.Audit,
            Pool.Audit,
            SDN.Use,
            Sys.Audit,
            VM.Allocate,
            VM.Audit,
            VM.Clone,
            VM.Config.CDROM,
            VM.Config.CPU,
            VM.Config.Disk,
            VM.Config.HWType,
            VM.Config.Memory,
            VM.Config.Network,
            VM.Config.Options,
            VM.Migrate,
          ]
    acl:
      - { path: /, id: template-hub@pve, role: TemplateHub }
    volumes:
      - { storage: local, node: pve1, name: vztmpl/empty.tar.gz, content: vztmpl, format: tgz, size: 0 }
    guests:
      - { <<: *vm, vmid: 300, name: kali, config: { meta: 'rtime=1799417297814,uid=tmsbdbd4yhpyaf26j5r2' } }
      - <<: *vm
        vmid: 301
        name: ubuntu
        config: { ciuser: admin, ipconfig0: ip=dhcp, meta: 'rtime=1799417296985,uid=3unjhn2es3enhaksq7b4' }
        disks: [*disk, { key: ide2, storage: guests, size: 4M, cloudinit: true }]
      - <<: *container
        vmid: 310
        name: alpine
        config:
          arch: amd64
          memory: '512'
          meta: ctime=1799417323,rtime=1799417323648,uid=4ti7yc4erjwom4hazrvm
          net0: name=eth0,bridge=vmbr0,hwaddr=BC:24:11:B3:22:A9,type=veth
          ostype: unmanaged
          swap: '512'
          unprivileged: '1'
  replicas:
    guests:
      - <<: *vm
        vmid: 90000
        node: pve2
        name: kali-replica
        config: { meta: 'rtime=1799417382579,uid=z6ua4jlsvwg4bby5irow' }
      - <<: *vm
        vmid: 90001
        node: pve3
        name: kali-replica
        config: { meta: 'rtime=1799417390486,uid=zkhsudubrjkr6gll453f' }
      - <<: *vm
        vmid: 90002
        node: pve2
        name: ubuntu-replica
        config: { meta: 'rtime=1799417389478,uid=irh27djmsnqdevwhnhzj' }
      - <<: *container
        vmid: 90003
        node: pve2
        name: alpine-replica
        config: { meta: 'rtime=1799417399871,uid=7wji7zabxqmhbu2xw7cv' }
      - <<: *vm
        vmid: 90004
        node: pve3
        name: ubuntu-replica
        config: { meta: 'rtime=1799417400091,uid=w4k2z3qqicw4ceqmu2q6' }
      - <<: *container
        vmid: 90005
        node: pve3
        name: alpine-replica
        config: { meta: 'rtime=1799417412121,uid=nemz5sto7xd5jkpwgdkj' }
  later-replicas:
    guests:
      - { <<: *vm, vmid: 90000, node: pve2, name: kali-replica }
      - { <<: *vm, vmid: 90002, node: pve2, name: outdated-90002-ubuntu-replica }
      - { <<: *container, vmid: 90003, node: pve2, name: alpine-replica }
  password:
    guests:
      - { vmid: 460, node: pve1, config: { cipassword: example } }
  later-originals:
    guests:
      - { <<: *vm, vmid: 303, disks: [{ <<: *disk, data: 16M }] }
      - { <<: *vm, vmid: 304 }
      - { <<: *vm, vmid: 10000 }
  stray-disk:
    volumes:
      - {
          storage: guests,
          node: pve1,
          name: 90008/vm-90008-disk-0.qcow2,
          vmid: 90008,
          format: qcow2,
          size: 32M,
        }
  deletions:
    usedVmids: [399, 400, 401, 402, 403, 404]
    guests:
      - { <<: *vm, vmid: 302 }
    volumes:
      - storage: local
        node: pve1
        name: backup/vzdump-qemu-400-2027_01_08-14_17_31.vma
        vmid: 400
        content: backup
        format: vma
        size: 259
        backup: { config: { name: first }, rootSize: 0 }
