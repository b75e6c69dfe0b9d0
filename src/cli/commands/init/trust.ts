/** The part of the setup that shows whose templates are not trusted, and offers a trust rule. */
import type { VmidRange } from '../../../domain/vmid.ts';
import type { ObservedTemplate } from '../../../inventory/observation.ts';
import { isInService, obstacleReasons } from '../../../inventory/trust/verdict.ts';
import { quoteShell } from '../../../lib/shell.ts';
import { pluralize } from '../../output/format.ts';
import { createTable } from '../../output/table.ts';
import { describeCommands, styled } from '../../output/text.ts';
import { writeBlocks } from '../../output/writer.ts';
import { promptList, type SetupContext } from './prompts.ts';

/** The `trust` key of an entry in the clusters file. */
export interface TrustEntry {
  readonly pools: string[];
  readonly vmidRanges?: VmidRange[];
}

type JudgedTemplate = Pick<ObservedTemplate, 'vmid' | 'name' | 'node' | 'pool' | 'proof' | 'verdict'>;

/**
 * Lists the originals that are not trusted by default, and asks for a trust rule.
 *
 * @param judged - The cluster's templates after `previewVerdicts`.
 * @param options.isAsked - Whether the user's goals involve existing templates.
 */
export async function chooseTrustRule(
  context: SetupContext,
  judged: readonly JudgedTemplate[],
  { clusterId, isAsked }: { clusterId: string; isAsked: boolean },
): Promise<TrustEntry | undefined> {
  const { trustedPool } = context.options;
  if (trustedPool?.length) return { pools: trustedPool };
  const originals = judged.filter(({ verdict, proof }) => verdict && !proof?.problem);
  printUntrusted(context, originals, clusterId);
  const labels = new Map<string, string>();
  for (const [pool, group] of Map.groupBy(isAsked ? originals : [], (template) => template.pool))
    if (pool !== undefined) labels.set(pool, `${pool} (${pluralize(group.length, 'template')})`);
  const message = 'Trust only these pools and what is trusted now (select none to go by permissions)';
  const pools = await promptList(context, { message, labels, required: false });
  return pools.length > 0 ? buildTrustRule(pools, originals) : undefined;
}

function printUntrusted(
  context: SetupContext,
  originals: readonly JudgedTemplate[],
  clusterId: string,
): void {
  const refused = originals.filter(({ verdict }) => verdict && !isInService(verdict));
  if (refused.length === 0) return;
  const rows = refused.map(({ vmid, name, node, pool, verdict }) => [
    vmid,
    name,
    node,
    pool,
    verdict?.account,
  ]);
  const obstacle = refused.find(({ verdict }) => verdict?.obstacle)?.verdict?.obstacle;
  const reason = obstacle
    ? `Template Hub cannot tell who may change them, because ${obstacleReasons[obstacle]}.`
    : 'An account that is limited to some guests can change them.';
  writeBlocks(context, [
    '',
    [styled('bold', 'Templates that are not trusted')],
    createTable(['vmid', 'template', 'node', 'pool', 'account'], rows),
    `${reason} They are not looked up or copied. To trust one, adopt it after the setup:`,
    ...describeCommands(
      refused.map(({ vmid }) => `template-hub template adopt ${vmid} --cluster ${quoteShell(clusterId)}`),
    ),
  ]);
}

/**
 * Returns a rule for the chosen pools that also admits every original that is trusted now, because a rule replaces the
 * default. Such an original is admitted by its pool if no limited account can create guests there, and else by its VMID.
 */
export function buildTrustRule(chosen: readonly string[], originals: readonly JudgedTemplate[]): TrustEntry {
  const safePools = [...Map.groupBy(originals, ({ pool }) => pool)].flatMap(([pool, group]) =>
    pool !== undefined && group.every(({ verdict }) => verdict?.state === 'TRUSTED') ? pool : [],
  );
  const pools = [...new Set([...chosen, ...safePools])];
  const vmidRanges = originals
    .filter(({ pool, verdict }) => verdict && isInService(verdict) && !(pool && pools.includes(pool)))
    .map(({ vmid }) => ({ first: vmid, last: vmid }));
  return { pools, ...(vmidRanges.length > 0 && { vmidRanges }) };
}
