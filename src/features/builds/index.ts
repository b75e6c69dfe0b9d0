/**
 * Builds the versions of a family from the cloud image that its `source` names. A BUILD run finds and verifies
 * the newest image (`discovery/`), decides whether and where to build it (`plan/`, `preflight.ts`), and executes
 * one step that imports, customizes, tests and converts a VM (`handlers/`, `seed/`). The result is an ordinary
 * original, so replication, links, channels and retention apply unchanged.
 *
 * The schema of `source`, its presets and its validation are in `families/`, because they are part of a definition.
 */

export { readBuildSettings } from './build-settings.ts';
export type { SourceCheck } from './check.ts';
export { createDownloader, type Downloader } from './discovery/download.ts';
export type { ImageRelease } from './discovery/release.ts';
export { buildStepHandler } from './handlers/build-step.ts';
export { listOperatorBuilds } from './handlers/job.ts';
export { listUnservedNodes, type BuildPlacement } from './plan/placement.ts';
export { checkPreconditions } from './preflight.ts';
export { publishRecipeHash } from '../../inventory/proof/provenance.ts';
export { listSources } from './requests.ts';
export { createBuildJobs, restoreBuilds, type BuildService } from './service.ts';
export { assessFailures, readBuildFailures } from './failures.ts';
export { describeUnconfirmed, readUnconfirmedVersions } from './confirmation.ts';
export { defineImageFamily, extendSource } from './image-family.ts';
export { defaultCores } from './recipe.ts';
export { listBuilds, readSourceStatuses, type BuildView, type SourceStatus } from './source-status.ts';
