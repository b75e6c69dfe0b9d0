/**
 * Links replicate originals from one cluster to another. During each replication run of the source cluster,
 * `plan-loader.ts` observes both clusters and the pure rules in `plan/` decide which originals to transfer. The
 * transfer step in `handlers/` clones the original, migrates the clone to the target cluster and converts it to
 * a template there. `refresh.ts` plans a blocked link again after a scan.
 * `service.ts` lists links, previews their plans and pauses them; rules and credentials come
 * only from the clusters file.
 */

export { createLinkContext, type LinksOptions } from './context.ts';
export { planTransferSteps } from './handlers/run-steps.ts';
export { createRemoteCopyAccess, createTransferStepHandler } from './handlers/transfer.ts';
export { linkRulesSchema, type Link } from './link.ts';
export type { LinkPlanResult } from './plan-loader.ts';
export { checkLinkEndpoints, type LinkEndpointStatus } from './plan/privileges.ts';
export { checkLinkSource } from './plan/source-account.ts';
export type { LinkPlacement } from './plan/types.ts';
export { refreshLinkBlockers } from './refresh.ts';
export { recordConfiguredLinks, type LinkKey } from './repository.ts';
export { createLinkService, diagnoseLinks, type LinkService } from './service.ts';
