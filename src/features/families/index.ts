/**
 * Families group successive builds of an image into versions, and channels such as `latest` point to one version
 * each. After a scan, `reconciler.ts` applies the pure rules in `plan/` to assign originals to versions, advance
 * `latest` and retire old versions. `service.ts` saves families, moves channels and revokes versions.
 * `channel-source.ts` tells lookups which version a channel or alias means, `naming-inputs.ts` passes channel
 * tags to `features/names`, and `handlers/` connects retention and revocation to replication runs.
 */

export {
  findFatalSettings,
  listSourceWarnings,
  needsCustomization,
  usesGuestAgent,
} from './customization.ts';
export {
  parseFamily,
  parseFamilyOffline,
  recordConfiguredFamilies,
  storeFamily,
  type FamilyMember,
  type SavedFamily,
} from './definitions.ts';
export { FamilyError } from './errors.ts';
export {
  auditOriginalFailure,
  auditOriginalRemoved,
  authorizeOriginalRemoval,
  listOriginalRemovals,
} from './handlers/original-removal.ts';
export { readGateFamilies, readGracePeriodEnds } from './gate-facts.ts';
export { createRevokedCloneTracker } from './handlers/revoked-clones.ts';
export { familyChannels } from './channel-source.ts';
export { latestChannel } from './plan/channels.ts';
export { digestFamily } from './plan/digest.ts';
export { compareVersions, computeVersionState } from './plan/versions.ts';
export { imagePresetNames, imagePresets, type ImagePreset, type ImagePresetName } from './presets.ts';
export { createChangeDetector, createFamilyReconciler, reconcileFamilies } from './reconciler.ts';
export type { ChannelMoveResult } from './releases.ts';
export type { RevocationResult } from './revocations.ts';
export {
  requireFamily,
  loadFamilyLookup,
  parseFamilyWarnings,
  readFamilies,
  readNewestVmids,
  readSpecsWithSource,
} from './repository.ts';
export { createFamilyService, type FamilyService } from './service.ts';
export {
  findImageFormat,
  imageSourceSchema,
  arePublicKeys,
  isPrivateKey,
  isRemoteHttp,
  mergedKeysSchema,
  type ImageSource,
} from './source.ts';
export {
  buildableFamilySchema,
  familySchema,
  formatFamily,
  hideCloudConfig,
  parseStoredFamily,
  toApiDefinition,
  type FamilySpec,
} from './spec.ts';
export { createListingService, type ListingDelay, type ListingService } from './listing.ts';
export { createNamingInputs } from './naming-inputs.ts';
export {
  describeModel,
  listDeadlines,
  readFamilyModel,
  reconcileModel,
  withDefinition,
  withoutTemplates,
  type FamilyModel,
} from './model.ts';
