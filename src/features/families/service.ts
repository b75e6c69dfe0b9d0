import { removeFamily, saveFamily, type FamilyChange, type SavedFamily } from './definitions.ts';
import {
  promoteVersion,
  revokeVersion,
  rollbackChannel,
  type ChannelMoveResult,
  type FamilyContext,
  type PromotionRequest,
  type RevocationRequest,
  type RevocationResult,
  type RollbackRequest,
} from './releases.ts';

/** What can be asked for about families. Each request is checked first; refused ones change nothing. */
export interface FamilyService {
  /** @throws FamilyError */
  save(change: FamilyChange): Promise<SavedFamily>;
  /** @throws FamilyError */
  remove(removal: { readonly name: string; readonly dryRun?: boolean }): Promise<{ readonly name: string }>;
  /** @throws FamilyError */
  promote(promotion: PromotionRequest): Promise<ChannelMoveResult>;
  /** @throws FamilyError */
  rollback(rollback: RollbackRequest): Promise<ChannelMoveResult>;
  /** @throws FamilyError */
  revoke(revocation: RevocationRequest): Promise<RevocationResult>;
}

/** Creates the service. `onChange` is called after each successful request. */
export function createFamilyService(context: FamilyContext, onChange?: () => void): FamilyService {
  const bind =
    <Input, Output>(operation: (context: FamilyContext, input: Input) => Promise<Output>) =>
    async (input: Input): Promise<Output> => {
      const result = await operation(context, input);
      onChange?.();
      return result;
    };
  return {
    save: bind(saveFamily),
    remove: bind(removeFamily),
    promote: bind(promoteVersion),
    rollback: bind(rollbackChannel),
    revoke: bind(revokeVersion),
  };
}
