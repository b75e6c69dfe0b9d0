/**
 * Answers the question "Which template do I clone on this node?". `lookup.ts` takes two steps:
 *
 * 1. Find the image that the request means, and the templates that hold it: `find-by-vmid.ts`, `find-by-name.ts` or
 *    `find-by-channel.ts`. They return only templates that are safe to clone (`servable.ts`). Their rules are in
 *    `plan/distribution.ts` for an original's VMID, in `plan/namesakes.ts` for originals that share a name, and in
 *    `plan/bases.ts` for class bases.
 * 2. Choose one of those templates for the node: `plan/choose-for-node.ts`.
 *
 * If there is none, `plan/resolution.ts` gives the reason, and `plan/wait.ts` decides whether to try again.
 */

export { readCurrentBaseIds } from './bases.ts';
export type { LookupContext } from './context.ts';
export type { ChannelSource } from './find-by-channel.ts';
export { listTemplatesByName } from './find-by-name.ts';
export { findDistribution, whereRemoteCopyOf } from './find-by-vmid.ts';
export { lookUpTemplate } from './lookup.ts';
export { getBaseRevision } from './plan/bases.ts';
export type { Distribution } from './plan/distribution.ts';
export type { Resolution, ResolutionFacts, ResolutionRequest, ServableTemplate } from './plan/types.ts';
export { findServable, loadSharedStorageCheck, whereCluster } from './servable.ts';
