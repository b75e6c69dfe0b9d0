import { graphql, type ResultOf } from './api/graphql.ts';
import type { Block } from './output.ts';
import { paint } from './output/line.ts';
import { makeNote } from './output/note.ts';
import { makeTable } from './output/table.ts';
import { formatBytes } from './progress/format.ts';
import { showState, toWords } from './words.ts';

/** The fields that commands print with `--json`. */
export const linkFields = graphql(`
  fragment LinkFields on ClusterLink {
    fromClusterId
    toClusterId
    entries
    copies {
      vmid
    }
    transfers {
      databaseId
    }
    leftovers {
      vmid
      reason
    }
  }
`);

/** The fields that commands print with `--json`. */
export const linkPlanFields = graphql(`
  fragment LinkPlanFields on LinkPlan {
    fromClusterId
    toClusterId
    errorCode
    errorMessage
    entries {
      address
      node
      fault
    }
    lines {
      sourceVmid
      sourceName
      state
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

export type LinkPlanShown = ResultOf<typeof linkPlanFields>;

/** All links, and what only an administrator can clear away. */
export function describeLinks(links: readonly ResultOf<typeof linkFields>[]): Block[] {
  if (links.length === 0) return ['No links: write them into the clusters file (docs/links.md).'];
  const rows = links.map(({ fromClusterId, toClusterId, entries, copies, transfers }) => [
    fromClusterId,
    toClusterId,
    entries.join(', '),
    copies.length,
    transfers.length,
  ]);
  const left = new Set(links.flatMap(({ leftovers }) => leftovers.flatMap(({ reason }) => reason ?? [])));
  return [
    makeTable(['from', 'to', 'by', 'copies', 'on the way'], rows),
    ...[...left].map((reason) => makeNote(paint('yellow', '!'), reason)),
  ];
}

/** What would be sent, and why not more. `all` = also what is in place or not wanted. */
export function describeLinkPlan(plan: LinkPlanShown, all: boolean): Block[] {
  const { lines, errorMessage } = plan;
  const isWork = ({ bytes, state }: LinkPlanShown['lines'][number]) =>
    bytes !== null || state === 'BEING_MADE';
  const shown = lines.filter((line) => all || isWork(line));
  const bytes = lines.reduce((sum, line) => sum + (line.bytes ?? 0n), 0n);
  const work = lines.filter(isWork).length;
  const sum =
    errorMessage ?? (work > 0 ? `${work} to send, ${formatBytes(bytes)}` : 'everything is in place');
  const quiet = new Set(['NOT_WANTED', 'PRESENT']);
  const stuck = lines.filter((line) => line.reason !== null && (all || !quiet.has(line.state)));
  const warnings = new Set(lines.flatMap((line) => line.warnings.map(({ message }) => message)));
  return [
    [paint('bold', nameLink(plan)), `: ${sum}`],
    makeTable(
      ['vmid', 'name', 'state', 'there', 'node', 'size'],
      shown.map(({ sourceVmid, sourceName, state, vmid, node, bytes: size }) => [
        sourceVmid,
        sourceName,
        showState(state),
        vmid,
        node,
        size === null ? null : formatBytes(size),
      ]),
    ),
    ...(errorMessage === null || all ? stuck : []).map(({ state, sourceName, sourceVmid, reason }) =>
      makeNote(paint('yellow', '!'), `${toWords(state)}: ${sourceName} (${sourceVmid}): ${reason ?? ''}`),
    ),
    ...[...warnings].map((message) => makeNote(paint('yellow', '!'), `warning: ${message}`)),
  ];
}

/** Whether a link could send, and what is to be done where it could not. */
export function describeEntries(plan: LinkPlanShown): Block[] {
  const { entries, errorMessage } = plan;
  return [
    [paint('bold', nameLink(plan)), errorMessage === null ? '' : `: ${errorMessage}`],
    ...entries.map(({ address, node, fault }) =>
      fault === null
        ? makeNote(paint('green', '✓'), `${address} (${node ?? ''}) can be entered`)
        : makeNote(paint('red', '✗'), `${address}: ${fault}`),
    ),
  ];
}

function nameLink({ fromClusterId, toClusterId }: LinkPlanShown): string {
  return `${fromClusterId} → ${toClusterId}`;
}
