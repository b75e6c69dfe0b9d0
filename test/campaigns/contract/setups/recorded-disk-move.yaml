description: >-
  Disks that move between two directory storages, and the removal of one of them, Proxmox VE 9.2.11, recorded on
  2027-01-02.
pve: 9.2.11
addresses: { pve1: pve1, pve2: pve2 }
base: [two-storages, recorded-2/hub]

parts:
  - &volume { storage: old, node: pve1, format: qcow2 }

series:
  disk-move:
    start: [two-storages, recorded-2/hub]
    before:
      0:
        - { do: snapshot-guest, vmid: 603, name: s1 }
      task history of a moved replica:
        - { do: set-storage, storage: { id: old, type: dir, path: /srv/old, content: [images, rootdir] } }
        - request: { method: POST, path: /nodes/pve2/qemu/90009/move_disk, body: disk=scsi0&storage=new }

layers:
  two-storages:
    name: lab
    version: 9.2.11
    nodes:
      - { name: pve1, ip: 10.77.0.1 }
      - { name: pve2, ip: 10.77.0.2 }
    storages:
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, snippets] }
      - { id: old, type: dir, path: /srv/old, content: [images, rootdir] }
      - { id: new, type: dir, path: /srv/new, content: [images, rootdir] }
    users:
      - { id: root@pam, password: realpve-root }
    tokens:
      - { user: root@pam, id: test, privsep: false }
    tasks:
      - {
          node: pve2,
          type: qmtemplate,
          id: '90009',
          user: template-hub@pve!hub,
          startTime: 10,
          endTime: 11,
          exitStatus: OK,
        }
      - {
          node: pve2,
          type: qmclone,
          id: '90009',
          user: template-hub@pve!hub,
          startTime: 20,
          endTime: 21,
          exitStatus: OK,
        }
      - { node: pve2, type: qmclone, id: '90009', user: root@pam, startTime: 30, endTime: 31, exitStatus: OK }
    volumes:
      - { <<: *volume, name: 600/base-600-disk-0.qcow2, vmid: 600, size: 16M, data: 264K }
      - { <<: *volume, name: 600/vm-600-cloudinit.qcow2, vmid: 600, size: 4M, data: 260K }
      - { <<: *volume, name: 601/base-601-disk-0.qcow2, vmid: 601, size: 16M, data: 264K }
      - {
          <<: *volume,
          name: 601/base-601-disk-0.qcow2/602/vm-602-disk-0.qcow2,
          vmid: 602,
          size: 16M,
          data: 0,
          parent: 601/base-601-disk-0.qcow2,
        }
      - {
          <<: *volume,
          name: 601/base-601-disk-0.qcow2/603/vm-603-disk-0.qcow2,
          vmid: 603,
          size: 16M,
          data: 0,
          parent: 601/base-601-disk-0.qcow2,
        }
      - { <<: *volume, name: 610/base-610-disk-0.raw, vmid: 610, size: 32M, data: 1, format: raw }
    guests:
      - vmid: 600
        node: pve1
        template: true
        config:
          boot: order=scsi0
          ide2: old:600/vm-600-cloudinit.qcow2,media=cdrom
          memory: '128'
          meta: creation-qemu=10.0.2,ctime=1798879864
          name: f600
          net0: virtio=BC:24:11:70:09:31,bridge=vmbr0
          scsi0: old:600/base-600-disk-0.qcow2,size=16M
          smbios1: uuid=1c033e4b-fb92-478e-8bf6-ac8fb0f6e6ce
          vmgenid: 7aa8eff7-d02d-4705-a01c-1cde3ae0fade
      - vmid: 601
        node: pve1
        template: true
        config:
          boot: order=scsi0
          memory: '128'
          meta: creation-qemu=10.0.2,ctime=1798879866
          name: f601
          net0: virtio=BC:24:11:AB:6E:96,bridge=vmbr0
          scsi0: old:601/base-601-disk-0.qcow2,size=16M
          smbios1: uuid=9f86ef73-0ce1-413b-9b50-d320d7edb5da
          vmgenid: 8315c931-3c48-41e8-b875-931b47071baf
      - vmid: 602
        node: pve1
        config:
          boot: order=scsi0
          memory: '128'
          meta: creation-qemu=10.0.2,ctime=1798879866
          name: Copy-of-VM-f601
          net0: virtio=BC:24:11:90:DC:85,bridge=vmbr0
          scsi0: old:601/base-601-disk-0.qcow2/602/vm-602-disk-0.qcow2,size=16M
          smbios1: uuid=48068e37-5e55-42e5-8d58-35b38c9825c2
          vmgenid: 06dda411-bcee-4fbb-ae5f-46002f14e2b2
      - vmid: 603
        node: pve1
        config:
          boot: order=scsi0
          memory: '128'
          meta: creation-qemu=10.0.2,ctime=1798879866
          name: Copy-of-VM-f601
          net0: virtio=BC:24:11:72:59:12,bridge=vmbr0
          scsi0: old:601/base-601-disk-0.qcow2/603/vm-603-disk-0.qcow2,size=16M
          smbios1: uuid=388a32d3-456e-4203-8db1-8c748fcdbb03
          vmgenid: 215665d0-9ecb-45cd-9614-00f7073e8f9a
      - vmid: 610
        type: lxc
        node: pve1
        template: true
        config:
          arch: amd64
          hostname: f610
          memory: '128'
          net0: name=eth0,bridge=vmbr0,hwaddr=BC:24:11:92:0A:1C,type=veth
          ostype: unmanaged
          rootfs: old:610/base-610-disk-0.raw,size=32M
          swap: '512'
          unprivileged: '1'
      - vmid: 90005
        node: pve2
        template: true
        config:
          boot: order=scsi0
          description: |-
            template-hub-settings: 72daca1bf3a5b77b

            template-hub: v1 kind=replica vmid=90005 source=9002 generation=a72e67ededa0b6c8 build=a72e67ededa0b6c8 token=k1s41d6o6t5yfwq0uul0 guest=4310e56b0b72be1c sig=90033dd07202da84846c0a7957b16046 check=f310a43a

            template-hub-name: vmid=90005 regular=mvdel assigned=previous-90005-mvdel
          memory: '128'
          meta: creation-qemu=10.0.2,ctime=1798879776
          name: previous-90005-mvdel
          net0: virtio=BC:24:11:0B:CB:28,bridge=vmbr0
          scsi0: old:90005/base-90005-disk-0.qcow2,size=16M
          smbios1: uuid=e3553c4e-a0bb-4e3a-a6d7-49879141a48f
          vmgenid: 97fb4e7f-b1b4-4399-9456-60179d6a5c01
      - vmid: 90032
        type: lxc
        node: pve2
        template: true
        config:
          arch: amd64
          description: |-
            template-hub-settings: f9715edaf0b5dc65

            template-hub: v1 kind=replica vmid=90032 source=9001 generation=661848a9ab0fe225 build=661848a9ab0fe225 token=4geddwe39nijt6ogxpja guest=aac45facf938acd8 sig=8f5ce5a619e2ac03cdd2211d9f4c9789 check=2caebd09

            template-hub-name: vmid=90032 regular=ctpl-replica assigned=damaged-90032-ctpl-replica
          hookscript: local:snippets/h.sh
          hostname: damaged-90032-ctpl-replica
          memory: '128'
          net0: name=eth0,bridge=vmbr0,hwaddr=BC:24:11:17:2E:25,type=veth
          ostype: unmanaged
          rootfs: old:90032/base-90032-disk-0.raw,size=32M
          swap: '512'
          unprivileged: '1'
      - { vmid: 90009, node: pve2, template: true, disks: [{ key: scsi0, storage: old, size: 16M }] }
