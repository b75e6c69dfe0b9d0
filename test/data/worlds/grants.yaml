# A tool may use one template directly, and a pool of templates except for "exam".
clusters:
  - id: lab
    name: lab
    version: 9.3.1
    nodes:
      - { name: pve1, ip: 127.0.0.11, host: 127.0.0.11 }
      - { name: pve2, ip: 127.0.0.12, host: 127.0.0.12 }
    storages: [{ id: local-lvm, type: lvmthin }]
    users: [{ id: root@pam, password: secret }, { id: hub@pve }, { id: tool@pve }]
    tokens:
      - { user: hub@pve, id: hub, secret: 00000000-0000-4000-8000-000000000001, privsep: false }
      - { user: tool@pve, id: tool, secret: 00000000-0000-4000-8000-000000000002, privsep: false }
    pools: [{ id: templates, guests: [9001] }]
    acl:
      - { path: /, id: hub@pve, role: Administrator }
      - { path: /vms/9000, id: tool@pve, role: PVETemplateUser }
      - { path: /pool/templates, id: tool@pve, role: PVETemplateUser }
      - { path: /vms/9001, id: tool@pve, role: NoAccess }
      - { path: /vms/500, id: tool@pve, role: PVEVMAdmin }
      - { path: /storage, id: tool@pve, role: PVEDatastoreUser }
    guests:
      - {
          vmid: 9000,
          node: pve1,
          name: base,
          template: true,
          disks: [{ key: scsi0, storage: local-lvm, size: 4G }],
        }
      - {
          vmid: 9001,
          node: pve1,
          name: exam,
          template: true,
          disks: [{ key: scsi0, storage: local-lvm, size: 4G }],
        }
