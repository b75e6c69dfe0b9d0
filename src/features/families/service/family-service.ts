import {
  promoteVersion,
  rollbackChannel,
  type ChannelMoved,
  type FamilyTools,
  type Promotion,
  type Rollback,
} from './move-channel.ts';
import { revokeVersion, type Revocation, type Revoked } from './revoke-version.ts';
import { removeFamily, saveFamily, type FamilyChange, type SavedFamily } from './save-family.ts';

/** What can be asked for about families. Each request is checked first; refused ones change nothing. */
export interface FamilyService {
  /** @throws FamilyError */
  save(change: FamilyChange): Promise<SavedFamily>;
  /** @throws FamilyError */
  remove(removal: { readonly name: string; readonly dryRun?: boolean }): Promise<{ readonly name: string }>;
  /** @throws FamilyError */
  promote(promotion: Promotion): Promise<ChannelMoved>;
  /** @throws FamilyError */
  rollback(rollback: Rollback): Promise<ChannelMoved>;
  /** @throws FamilyError */
  revoke(revocation: Revocation): Promise<Revoked>;
}

/** Makes the service. */
export function createFamilyService(tools: FamilyTools): FamilyService {
  return {
    save: (change) => saveFamily(tools, change),
    remove: (removal) => removeFamily(tools, removal),
    promote: (promotion) => promoteVersion(tools, promotion),
    rollback: (rollback) => rollbackChannel(tools, rollback),
    revoke: (revocation) => revokeVersion(tools, revocation),
  };
}
