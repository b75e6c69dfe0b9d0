import { isCode } from './problem-codes.ts';
import type { stateNames } from './state-names.ts';

type NamedState = keyof typeof stateNames;

/** The fields of the API's `Placement` that decide how it is shown. */
export interface DisplayedPlacement {
  readonly status: NamedState;
  readonly nodeState: string;
  readonly integrity: NamedState | 'VERIFIED' | null;
  readonly isOriginal: boolean;
  readonly cloneable: boolean;
  readonly required: boolean;
  readonly reasonCode: string | null;
}

/** Returns the state to show for a template on a node. Only what can be cloned is shown as in order. */
export function getDisplayState(placement: DisplayedPlacement): NamedState | 'DELETED' {
  const { isOriginal, status, nodeState, integrity, cloneable, required } = placement;
  if (isCode(placement.reasonCode, 'ORIGINAL_MISSING')) return 'DELETED';
  if (status === 'EXCLUDED') return isCode(placement.reasonCode, 'ON_DEMAND') ? 'ON_DEMAND' : status;
  if (nodeState === 'OFFLINE') return 'OFFLINE';
  if (status !== 'PRESENT' && status !== 'SHARED' && status !== 'OUTDATED') return status;
  if (integrity !== null && integrity !== 'VERIFIED') return integrity;
  if (status === 'OUTDATED') return status;
  // Only a revocation makes an intact copy on an online node both unusable and unwanted.
  if (!cloneable) return status === 'PRESENT' && !required ? 'REVOKED' : 'UNUSABLE';
  return isOriginal ? 'ORIGINAL' : status;
}

/** Returns the state to show for an intact template, or undefined for a class base, to which neither state applies. */
export function findHealthyState(template: {
  readonly isReplica: boolean;
  readonly isClassTemplate?: boolean;
  readonly isBaseCopy?: boolean;
}): 'ORIGINAL' | 'PRESENT' | undefined {
  if (template.isClassTemplate && !template.isBaseCopy) return undefined;
  return template.isReplica ? 'PRESENT' : 'ORIGINAL';
}
