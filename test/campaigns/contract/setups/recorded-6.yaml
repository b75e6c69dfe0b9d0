description: >-
  Volume listings on LVM-thin and on shared LVM with qcow2, Proxmox VE 9.2.11, recorded on 2026-12-29.
pve: 9.2.11
addresses: { pve1: pve1, pve2: pve2, pve3: pve3 }
base: [recorded-5/ceph-lab]

series:
  orphan:
    start: [recorded-5/ceph-lab, recorded-2/hub, deleted-container]
    before:
      2:
        - { do: set-storage, storage: { id: small, type: lvmthin, content: [rootdir, images] } }
  lvm-qcow2:
    start: [recorded-5/ceph-lab, recorded-2/hub, san]

layers:
  deleted-container:
    storages:
      - { id: small, type: lvmthin, content: [rootdir] }
    guests:
      - vmid: 9001
        type: lxc
        node: pve2
        template: true
        disks: [{ key: rootfs, storage: local-lvm, size: 32M }]
    volumes:
      - {
          storage: small,
          node: pve2,
          name: vm-90010-disk-0,
          vmid: 90010,
          format: raw,
          content: rootdir,
          size: 128M,
        }

  san:
    storages:
      - { id: san, type: lvm, shared: true }
    volumes:
      - { storage: san, name: vm-90023-cloudinit.qcow2, vmid: 90023, format: qcow2, size: 4M }
      - { storage: san, name: vm-90023-disk-0.qcow2, vmid: 90023, format: qcow2, size: 1G }
