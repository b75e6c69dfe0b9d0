/**
 * Links replicate originals from one cluster to another. During each replication run of the source cluster,
 * `plan-loader.ts` observes both clusters and the pure rules in `plan/` decide which originals to transfer. The
 * transfer step in `handlers/` clones the original, migrates the clone to the target cluster and converts it to
 * a template there. `service.ts` lists links, previews their plans and stores their rules; credentials come only
 * from the configuration file.
 */

export {};
