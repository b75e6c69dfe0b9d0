/**
 * Keeps a replica of each template on the nodes that the cluster's policy selects. A replication run scans the cluster,
 * computes a plan with the pure rules in `plan/`, and queues steps for the job engine (`handlers/`). `service.ts` creates
 * the Replicator, through which the API and other features request, inspect and cancel runs.
 */

export {};
