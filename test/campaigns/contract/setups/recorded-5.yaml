description: >-
  Three nodes with LVM-thin, an external Ceph cluster and HA, Proxmox VE 9.2.11, recorded on 2026-12-27. The recording
  is a selection from a longer test, so steps create what each exchange needs.
pve: 9.2.11
addresses: { pve1: pve1, pve2: pve2, pve3: pve3 }
base: [ceph-lab]

parts:
  - &student
    node: pve2
    config: { memory: '128', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' }
    disks: [{ key: scsi0, storage: local-lvm, size: 32M }]

series:
  full:
    start: [ceph-lab, recorded-2/hub, small-pool]
    before:
      0:
        - request:
            method: POST
            path: /nodes/pve1/qemu/90015/migrate
            body: target=pve3&targetstorage=small
            queriedBy: 0
            stopAfter: 75
  rbd:
    start: [ceph-lab, recorded-2/hub, ceph]
  ha:
    start: [ceph-lab, recorded-2/hub, class]
    before:
      HA status with pve1 in maintenance mode:
        - { do: set-guest, vmid: 10000, running: false, ha: stopped }
        - { do: set-node, node: pve1, maintenance: true }
      an HA resource in the state ignored is reported as not managed:
        - { do: set-guest, vmid: 10000, ha: ignored }
      deleting it is refused all the same:
        - { do: set-guest, vmid: 10004, ha: ignored }
      starting a stopped HA-managed VM:
        - { do: set-guest, vmid: 10005, ha: stopped }

layers:
  ceph-lab:
    name: lab
    version: 9.2.11
    qemu: 10.0.13
    nodes:
      - { name: pve1, ip: 10.77.0.11 }
      - { name: pve2, ip: 10.77.0.12 }
      - { name: pve3, ip: 10.77.0.13 }
    storages:
      - { id: local-lvm, type: lvmthin, total: 50G, bandwidth: 3M, options: { vgname: pve, thinpool: data } }
    users:
      - { id: root@pam, password: realpve-root }

  small-pool:
    storages:
      - {
          id: small,
          type: lvmthin,
          nodes: [pve3],
          total: 1G,
          used: 780M,
          options: { vgname: pve, thinpool: small },
        }
    guests:
      - vmid: 90015
        node: pve1
        disks:
          - { key: scsi0, storage: local-lvm, size: 320M, data: 300M }
          - { key: ide2, storage: local-lvm, size: 4M, cloudinit: true }

  ceph:
    storages:
      - { id: ceph, type: rbd, total: 1424939115, options: { pool: vms, monhost: 10.77.0.1 } }
    guests:
      - vmid: 90019
        node: pve1
        template: true
        config:
          bios: ovmf
          boot: order=scsi0;ide2;net0
          description: |-
            template-hub-settings: 7cfea5688388fb42

            template-hub: v1 kind=replica vmid=90019 source=9020 generation=8a8060194a9b471d build=8a8060194a9b471d token=tv3m3vfwdhta8b437o9q guest=932b14ef1b85071a sig=66f492d8c7266feb22f1f4afdc72daea check=4c57015b
          ipconfig0: ip=dhcp
          memory: '128'
          meta: creation-qemu=10.0.13,ctime=1798364675
          net0: virtio=BC:24:11:00:00:02,bridge=vmbr0
          ostype: l26
          scsihw: virtio-scsi-single
          smbios1: uuid=00000000-0000-4000-8000-000000090019
          vmgenid: 00000000-0000-4000-9000-000000090019
        disks:
          - { key: efidisk0, storage: ceph, size: 1M, options: efitype=4m }
          - { key: scsi0, storage: ceph, size: 32M, data: 4M }
          - { key: ide2, storage: ceph, size: 4M, cloudinit: true }

  class:
    roles:
      - { id: Power, privileges: [VM.PowerMgmt] }
    acl:
      - { path: /, id: template-hub@pve, role: Power }
    guests:
      - <<: *student
        vmid: 10000
        name: Linux-101-teacher
        running: true
        ha: started
        config: { memory: '128', net0: 'virtio=BC:24:11:00:00:03,bridge=vmbr0', tags: gold;linux }
      - { <<: *student, vmid: 10004 }
      - { <<: *student, vmid: 10005, name: Ceph-2 }
