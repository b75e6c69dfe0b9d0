/**
 * The durable job engine. A run is a queued unit of work on one cluster and consists of steps. A step advances through
 * phases that are stored in the database, so any server can resume it after a crash. This module owns leases, scheduling,
 * retries, cancellation and progress. It knows no step or run kind: each kind implements an interface from `handlers.ts`
 * and is registered in `app/job-services.ts`.
 */

export {};
