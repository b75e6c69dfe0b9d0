# The clusters before a release is recorded. Nothing listens at these addresses: requests stay in the process.
clusters:
  - id: lab
    name: lab
    version: 9.2.11
    nodes:
      - { name: lab1, ip: 127.0.1.1, bridges: [vmbr0, vmbr1] }
      - { name: lab2, ip: 127.0.1.2 }
    storages: &storages
      - { id: local, type: dir, path: /var/lib/vz, content: [iso, vztmpl, import], total: 100G }
      - { id: data, type: dir, path: /srv/data, content: [images, rootdir], total: 1T }
    users: &users
      - { id: hub@pve }
    tokens: &tokens
      - { user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-0000000000a1, privsep: false }
      - { user: hub@pve, id: link, secret: 00000000-0000-4000-8000-0000000000b1, privsep: false }
    acl: &acl
      - { path: /, id: hub@pve, role: Administrator }
    guests:
      - vmid: 9000
        node: lab1
        name: router
        template: true
        config: { net0: 'virtio=BC:24:11:40:00:01,bridge=vmbr1' }
        disks: [{ key: scsi0, storage: data, size: 1G, data: 100M }]
      - vmid: 9100
        type: lxc
        node: lab1
        name: alpine-3
        template: true
        disks: [{ key: rootfs, storage: data, size: 1G, data: 100M }]
  - id: edge
    name: edge
    version: 9.2.11
    nodes:
      - name: edge1
        ip: 127.0.2.1
        fingerprint: ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED:ED
    storages: *storages
    users: *users
    tokens: *tokens
    acl: *acl
