import { removeFamily, saveFamily, type FamilyChange, type SavedFamily } from './definitions.ts';
import {
  promoteVersion,
  removeChannel,
  revokeVersion,
  rollbackChannel,
  unrevokeVersion,
  type ChannelMoveResult,
  type FamilyContext,
  type PromotionRequest,
  type RevocationRequest,
  type RevocationResult,
  type ChannelRequest,
  type UnrevokeRequest,
} from './releases.ts';

/**
 * Manages families, channels and revocations. A rejected request throws a `FamilyError` and changes nothing.
 */
export interface FamilyService {
  save(change: FamilyChange): Promise<SavedFamily>;
  remove(removal: { readonly name: string; readonly dryRun?: boolean }): Promise<{ readonly name: string }>;
  promote(promotion: PromotionRequest): Promise<ChannelMoveResult>;
  rollback(rollback: ChannelRequest): Promise<ChannelMoveResult>;
  revoke(revocation: RevocationRequest): Promise<RevocationResult>;
  unrevoke(request: UnrevokeRequest): Promise<{ readonly name: string }>;
  removeChannel(removal: ChannelRequest): Promise<{ readonly name: string }>;
}

/**
 * Creates the service. `onChange` is awaited after each successful request, except a dry run. `refresh` scans
 * the clusters before a promotion, so that the promotion does not rely on cached configurations.
 */
export function createFamilyService(
  context: FamilyContext,
  onChange?: () => void | Promise<void>,
  refresh?: () => Promise<void>,
): FamilyService {
  const bind =
    <Input extends { readonly dryRun?: boolean }, Output>(
      operation: (context: FamilyContext, input: Input) => Promise<Output>,
    ) =>
    async (input: Input): Promise<Output> => {
      const result = await operation(context, input);
      if (!input.dryRun) await onChange?.();
      return result;
    };
  return {
    save: bind(saveFamily),
    remove: bind(removeFamily),
    promote: async (promotion) => {
      await refresh?.();
      return bind(promoteVersion)(promotion);
    },
    rollback: bind(rollbackChannel),
    revoke: bind(revokeVersion),
    unrevoke: bind(unrevokeVersion),
    removeChannel: bind(removeChannel),
  };
}
