/** The verdict that `rules.ts` gives an original, how it is stored, and what it means for the template. */
import { z } from 'zod';
import type { TrustVerdict } from '../../../prisma/types.ts';
import { isTrusted, type TrustRule } from '../../domain/trust.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { TemplateRow } from '../template-rows.ts';

const predecessorSchema = z.object({
  name: z.string(),
  kind: z.enum(['qemu', 'lxc']),
  tags: z.array(z.string()).readonly(),
  pool: z.string().optional(),
  isMoved: z.boolean().optional(),
  /** When it was last in service, in epoch milliseconds. */
  until: z.number(),
});

const factsSchema = z.object({
  /** The pool in which the template was judged. It stays when the template leaves that pool. */
  pool: z.string().optional(),
  /** Set if it has joined or left a pool while in service. Its present pool then has no trust for its name. */
  isMoved: z.boolean().optional(),
  /** One of the limited accounts that could change an UNTRUSTED template, or that manage the pool of a moved one. */
  account: z.string().optional(),
  /** Whether that account is disabled or has expired. */
  isClosed: z.boolean().optional(),
  /** UNTRUSTED only for its name or family: the VMID of the trusted template that `account` could not change. */
  holder: z.int().optional(),
  /** PROVISIONAL and HELD: why there is no verdict yet. */
  obstacle: z.enum(['forbidden', 'pool-hidden', 'unavailable']).optional(),
  /**
   * The trusted originals that had this VMID, latest first, including this one under an earlier name or in an earlier
   * pool. Their row is overwritten, but their rebuild may be still to come.
   */
  predecessors: z.array(predecessorSchema).readonly().optional(),
});

export type Predecessor = z.output<typeof predecessorSchema>;

export interface Verdict extends Readonly<z.output<typeof factsSchema>> {
  readonly state: TrustVerdict;
}

export type Obstacle = NonNullable<Verdict['obstacle']>;

export type VerdictColumns = Pick<TemplateRow, 'trustVerdict' | 'trustFacts'>;

export function readVerdict({ trustVerdict, trustFacts }: VerdictColumns): Verdict | undefined {
  if (trustVerdict === null) return undefined;
  return { ...factsSchema.parse(JSON.parse(trustFacts ?? '{}')), state: trustVerdict };
}

export function toVerdictColumns(verdict: Verdict | undefined): VerdictColumns {
  if (verdict === undefined) return { trustVerdict: null, trustFacts: null };
  return { trustVerdict: verdict.state, trustFacts: JSON.stringify(factsSchema.parse(verdict)) };
}

/** Returns the columns that record an administrator's decision to trust an original. */
export function toAcceptedColumns(row: VerdictColumns): VerdictColumns {
  return toVerdictColumns({ state: 'ACCEPTED', predecessors: readVerdict(row)?.predecessors });
}

/** The states that end with an administrator's decision or, except for UNTRUSTED, with readable permissions. */
export const adoptableStates: readonly TrustVerdict[] = ['UNTRUSTED', 'PROVISIONAL', 'HELD'];

/** Returns whether an adoption would add trust: in the template, or in the pool that it has moved to. */
export function isAdoptable(row: VerdictColumns): boolean {
  const verdict = readVerdict(row);
  return verdict !== undefined && (verdict.isMoved || adoptableStates.includes(verdict.state));
}

/** Returns whether a template with this verdict is served and copied. */
export function isInService({ state }: Verdict): boolean {
  return state !== 'UNTRUSTED' && state !== 'HELD';
}

/** Returns whether an original passes its cluster's trust rule or, without a rule, its verdict. */
export function passesTrust(
  rule: TrustRule | undefined,
  template: { vmid: number; pool?: string; verdict?: Verdict },
): boolean {
  if (rule) return isTrusted(rule, template);
  return template.verdict === undefined || isInService(template.verdict);
}

/** Completes the sentence "Template Hub cannot tell who may change it, because …". */
export const obstacleReasons: Readonly<Record<Obstacle, string>> = {
  forbidden: `its account lacks ${requiredTo.readCluster} on /access or /access/groups`,
  'pool-hidden': `its account lacks ${requiredTo.readPools} on a pool in which others can create guests`,
  unavailable: 'Proxmox did not return the permissions',
};

/** Completes a sentence that begins with a template that is out of service, as in "Original 500 …". */
export function explainVerdict({ account = 'an account', isClosed, holder, obstacle }: Verdict): string {
  if (obstacle)
    return `waits until Template Hub can tell who may change it, because ${obstacleReasons[obstacle]}`;
  const other = holder === undefined ? '/vms' : `template ${holder}, whose name or family it has`;
  const reason = `could be changed by ${account}, who has ${requiredTo.createGuests} on it but not on ${other}`;
  return isClosed ? `${reason}. ${closedAccountNote}` : reason;
}

export const closedAccountNote = 'That account is closed, but counts until its role is removed';
