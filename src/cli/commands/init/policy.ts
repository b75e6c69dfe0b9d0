/** The second part of the setup: what to replicate, and the resulting plan. */
import { defaultVmidRange } from '../../../domain/defaults.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { countFreeVmids, vmidRangeSchema, type VmidRange } from '../../../domain/vmid.ts';
import { defaultPolicy, builtTemplates, type ReplicationPolicy } from '../../../features/placements/index.ts';
import { evaluateFirstScan, type Plan } from '../../../features/replication/index.ts';
import type { ClusterObservation, ObservedTemplate } from '../../../inventory/observation.ts';
import { listClaims } from '../../../inventory/proof/claims.ts';
import type { Pins } from '../../../inventory/proof/first-use.ts';
import { hashClaim } from '../../../inventory/proof/rules.ts';
import { matchesAnyGlob } from '../../../lib/glob.ts';
import { UsageError } from '../../errors.ts';
import { formatBytes, pluralize } from '../../output/format.ts';
import { createTable } from '../../output/table.ts';
import { styled } from '../../output/text.ts';
import { writeBlocks } from '../../output/writer.ts';
import { promptChoice, promptList, type Goal, type Lookup, type SetupContext } from './prompts.ts';
import { chooseStoragePolicy, type StoragePolicy } from './storage.ts';
import { chooseTrustRule, type TrustEntry } from './trust.ts';

/** The policy keys of an entry in the clusters file. */
export interface PolicyEntry {
  readonly trust?: TrustEntry;
  readonly replication: Required<Pick<ReplicationPolicy, 'mode' | 'vmidRange'>> &
    StoragePolicy & {
      readonly templates?: { readonly include: { readonly names: string[] } };
      readonly namePattern?: string;
      readonly tags?: { readonly copy: true };
    };
}

const lookupSettings = {
  vmid: {},
  name: { namePattern: '<name>' },
  'unique-name': { namePattern: '<name>-<node>' },
  tag: { tags: { copy: true } },
} as const;

export async function chooseLookup(context: SetupContext): Promise<Lookup> {
  return (
    context.options.selectBy ??
    promptChoice(context, 'How do your tools find the template to clone?', [
      ['vmid', 'By VMID or lookup, or I clone in the web interface'],
      ['name', 'By a name that is the same on every node (Terraform, Packer)'],
      ['unique-name', 'By a name that is unique in the cluster (Ansible, Vagrant)'],
      ['tag', 'By tag, on the target node'],
    ])
  );
}

function parseRange(text: string): VmidRange {
  const [, first, last] = /^\s*(\d+)\s*-\s*(\d+)\s*$/.exec(text) ?? [];
  const { data } = vmidRangeSchema.safeParse({ first: Number(first), last: Number(last) });
  if (data) return data;
  throw new UsageError('--vmid-range must be an ascending range of VMIDs from 100, such as 90000-99999');
}

/**
 * Collects the templates, trust rule, VMID range and storage settings.
 *
 * @param options.judged - The observation after `previewVerdicts`.
 */
export async function choosePolicy(
  context: SetupContext,
  observation: ClusterObservation,
  { goals, lookup, judged }: { goals: ReadonlySet<Goal>; lookup: Lookup; judged: ClusterObservation },
): Promise<PolicyEntry> {
  const { options } = context;
  const { templates: rows } = evaluateFirstScan({ observation, policy: defaultPolicy });
  const copies = new Set(
    rows.flatMap((row) => (getTemplateRole(row) === 'replica' || row.isBaseCopy ? row.vmid : [])),
  );
  const originals = observation.templates.filter(({ vmid }) => !copies.has(vmid));
  const chosen =
    options.template ?? (goals.has('templates') ? await promptTemplates(context, originals) : []);
  const names = chosen && goals.has('images') ? [...chosen, builtTemplates] : chosen;
  const usesOriginals = goals.has('templates') || goals.has('classes');
  const { clusterId, templates } = judged;
  const trust = await chooseTrustRule(context, templates, { clusterId, isAsked: usesOriginals });
  const vmidRange = options.vmidRange === undefined ? defaultVmidRange : parseRange(options.vmidRange);
  const selected = originals.filter(({ name }) => !names || matchesAnyGlob(names, name));
  const storagePolicy = await chooseStoragePolicy(context, observation, selected);
  return {
    trust,
    replication: {
      mode: names ? (names.length > 0 ? 'SELECTED' : 'ON_DEMAND') : 'ALL_NODES',
      templates: names?.length ? { include: { names } } : undefined,
      ...lookupSettings[lookup],
      vmidRange,
      ...storagePolicy,
    },
  };
}

/**
 * Prompts for template names, which stay the same after a rebuild. Returns undefined to select all templates.
 */
async function promptTemplates(
  context: SetupContext,
  originals: readonly ObservedTemplate[],
): Promise<string[] | undefined> {
  if (originals.length === 0) return undefined;
  const scope = await promptChoice(context, 'Which templates should be copied to every node?', [
    ['all', `All templates (${originals.length} now), including future ones`],
    ['some', 'Choose from a list'],
  ]);
  if (scope === 'all') return undefined;
  const describe = ({ vmid, node, details }: ObservedTemplate) =>
    `${vmid} on ${node}${details ? `, ${formatBytes(details.diskBytes)}` : ''}`;
  const groups = [...Map.groupBy(originals, ({ name }) => name)];
  const labels = new Map(
    groups.map(([name, group]) => [name, `${name} (${group.map(describe).join('; ')})`]),
  );
  return promptList(context, { message: 'Templates to copy', labels, required: true });
}

/**
 * Lists the templates whose claim to be a copy is unproven, and asks whether to trust them.
 *
 * @param proven - `scan` after `previewProof`.
 * @returns The accepted claims, or undefined if there was nothing to ask.
 */
export async function chooseTrustedCopies(
  context: SetupContext,
  scan: ClusterObservation,
  proven: ClusterObservation,
): Promise<Pins | undefined> {
  const unproven = new Map(
    proven.templates.filter(({ proof }) => proof?.problem).map((item) => [item.vmid, item]),
  );
  const claims = listClaims(scan).filter(
    ({ vmid, marker, legacySource }) => unproven.has(vmid) && (marker ?? legacySource),
  );
  if (claims.length === 0) return undefined;
  const rows = claims.map(({ vmid, name, marker, legacySource }) => {
    const { node, pool } = unproven.get(vmid) ?? {};
    return [vmid, name, node, pool, marker?.source ?? legacySource];
  });
  writeBlocks(context, [
    '',
    [styled('bold', 'Templates that claim to be copies')],
    createTable(['vmid', 'template', 'node', 'pool', 'copy of'], rows),
    'Only their names or notes say so, and the owner of a guest can forge both.',
  ]);
  const isAccepted = await promptChoice(context, 'Trust these templates and use them as copies?', [
    [false, 'No, leave them unverified and make new copies'],
    [true, 'Yes, Template Hub or the legacy application created all of them'],
  ]);
  if (isAccepted) return Object.fromEntries(claims.map((claim) => [claim.vmid, hashClaim(claim)]));
  writeBlocks(context, ['They are not trusted, so they will not be used, copied or deleted.']);
  return {};
}

/** Lists the risks of a plan, and the reasons why selected templates are not copied. */
export function listPlanWarnings(
  plan: Plan,
  observation: ClusterObservation,
  { trust, replication }: PolicyEntry,
): string[] {
  const messages = new Set([...plan.warnings, ...plan.notes]);
  if (plan.blocker) messages.add(`Cannot estimate how much data will be copied: ${plan.blocker.message}`);
  for (const { status, reason, warnings = [] } of plan.placements) {
    // Without a rule, `chooseTrustRule` has listed the untrusted templates.
    if (reason && (status === 'BLOCKED' || (trust && reason.code === 'SOURCE_UNTRUSTED')))
      messages.add(`Not in the plan: ${reason.message}`);
    for (const { message } of warnings) messages.add(message);
  }
  const free = countFreeVmids(
    replication.vmidRange,
    observation.guests.map(({ vmid }) => vmid),
  );
  if (free < plan.steps.length)
    messages.add(
      `The VMID range has ${pluralize(free, 'free VMID')}, but the plan needs ${plan.steps.length}. Pass a wider --vmid-range.`,
    );
  return [...messages];
}
