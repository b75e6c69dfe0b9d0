import { graphql, type ResultOf } from '../api/graphql.ts';
import { listReasonHints } from '../flag-hints.ts';
import { formatBytes, getStateLabel, formatPlacementStatus } from '../output/format.ts';
import { createTable } from '../output/table.ts';
import { createNote, styled } from '../output/text.ts';
import type { Block } from '../output/writer.ts';

/** The fields of a link's transfer plan, as printed by `template-hub link plan --json`. */
export const linkPlanFields = graphql(`
  fragment LinkPlanFields on LinkPlan {
    fromClusterId
    toClusterId
    errorCode
    errorMessage
    sourceError
    sourceCommands
    endpoints {
      address
      node
      error
      commands
    }
    lines {
      sourceVmid
      sourceName
      state: status
      vmid
      node
      bytes
      reasonCode
      reason
      warnings {
        code
        message
      }
    }
  }
`);

export type LinkPlanView = ResultOf<typeof linkPlanFields>;

/** Formats planned and blocked transfers. If `all` is set, also lists synced and excluded templates. */
export function describeLinkPlan(plan: LinkPlanView, all: boolean): Block[] {
  const { lines, errorMessage } = plan;
  const isWork = ({ bytes, state }: LinkPlanView['lines'][number]) =>
    bytes !== null || state === 'IN_PROGRESS';
  const visible = lines.filter((line) => all || isWork(line));
  const bytes = lines.reduce((sum, line) => sum + (line.bytes ?? 0n), 0n);
  const work = lines.filter(isWork).length;
  const quiet = new Set(['EXCLUDED', 'PRESENT']);
  const stuck = lines.filter((line) => line.reason !== null && (all || !quiet.has(line.state)));
  const blocked = stuck.filter((line) => !quiet.has(line.state) && !isWork(line)).length;
  const counts = [
    ...(work > 0 ? [`${work} to transfer, ${formatBytes(bytes)}`] : []),
    ...(blocked > 0 ? [`${blocked} blocked`] : []),
  ];
  const sum = errorMessage ?? (counts.join('; ') || 'nothing to transfer');
  const warnings = new Set(lines.flatMap((line) => line.warnings.map(({ message }) => message)));
  return [
    [styled('bold', formatLinkName(plan)), `: ${sum}`],
    createTable(
      ['vmid', 'name', 'state', 'target vmid', 'node', 'size'],
      visible.map(({ sourceVmid, sourceName, state, vmid, node, bytes: size }) => [
        sourceVmid,
        sourceName,
        formatPlacementStatus(state),
        vmid,
        node,
        size === null ? null : formatBytes(size),
      ]),
    ),
    ...(errorMessage === null || all ? stuck : []).map(({ state, sourceName, sourceVmid, reason }) =>
      createNote(
        styled('yellow', '!'),
        `${getStateLabel(state)}: ${sourceName} (${sourceVmid}): ${reason ?? ''}`,
      ),
    ),
    ...listReasonHints(stuck),
    ...[...warnings].map((message) => createNote(styled('yellow', '!'), `warning: ${message}`)),
  ];
}

export function formatLinkName({
  fromClusterId,
  toClusterId,
}: Pick<LinkPlanView, 'fromClusterId' | 'toClusterId'>): string {
  return `${fromClusterId} → ${toClusterId}`;
}
