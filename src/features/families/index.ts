/**
 * Families group successive builds of an image into versions, and channels such as `latest` point to one version
 * each. After a scan, `reconciler.ts` applies the pure rules in `plan/` to assign originals to versions, advance
 * `latest` and retire old versions. `service.ts` saves families, moves channels and revokes versions.
 * `resolution-query.ts` finds the template to clone for a channel and a node, `tags/` keeps Proxmox tags in sync
 * with channels and policies, and `handlers/` connects retention and revocation to replication runs.
 */

export {};
