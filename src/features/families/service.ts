import { removeFamily, saveFamily } from './definitions.ts';
import { promoteVersion, removeChannel, rollbackChannel, type PromotionRequest } from './releases.ts';
import type { FamilyContext } from './repository.ts';
import { revokeVersion, unrevokeVersion } from './revocations.ts';

/**
 * Manages families, channels and revocations. A rejected request throws a `FamilyError` and changes nothing.
 */
export type FamilyService = ReturnType<typeof createFamilyService>;

/**
 * Creates the service. `onChange` is awaited after each successful request, except a dry run. `refresh` scans
 * the clusters before a promotion, so that the promotion does not rely on cached configurations.
 */
export function createFamilyService(
  context: FamilyContext,
  onChange?: () => void | Promise<void>,
  refresh?: (family: string) => Promise<void>,
) {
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
    promote: async (promotion: PromotionRequest) => {
      await refresh?.(promotion.family);
      return bind(promoteVersion)(promotion);
    },
    rollback: bind(rollbackChannel),
    revoke: bind(revokeVersion),
    unrevoke: bind(unrevokeVersion),
    removeChannel: bind(removeChannel),
  };
}
