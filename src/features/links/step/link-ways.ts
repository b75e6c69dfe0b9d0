import type { StepRow } from '../../replication/rows.ts';
import type { StepContext } from '../../replication/step/context.ts';
import { convert } from '../../replication/step/converting.ts';
import { StepFailure } from '../../replication/step/failure.ts';
import type { StepWays } from '../../replication/step/ways.ts';
import type { Link } from '../link.ts';
import type { LinkTools } from '../links-options.ts';
import { readLinks } from '../read-links.ts';
import { readEntries } from '../survey/read-entries.ts';
import { beginTransfer } from './begin.ts';
import { cloneForTransfer } from './clone-for-transfer.ts';
import { send, type Crossing } from './send.ts';
import { takeBackTransfer } from './take-back-transfer.ts';
import { goThere, type There } from './there.ts';

type Work = (context: StepContext, step: StepRow, there: There) => Promise<StepRow>;

/** How a TRANSFER is done: cloned and prepared like any copy, sent to the other cluster, and made a template there. */
export function createLinkWays(tools: LinkTools): StepWays {
  const withThere = (work: Work) => async (context: StepContext, step: StepRow) =>
    work(context, step, goThere(tools.clients, context, step));
  return new Map([
    [
      'TRANSFER',
      {
        PLANNED: withThere(async (context, step, there) => {
          const link = await findLink(tools, step);
          return beginTransfer(context, step, { there, link });
        }),
        CLONING: withThere(cloneForTransfer),
        MIGRATING: withThere(async (context, step, there) => {
          const link = await findLink(tools, step);
          return send(context, step, { there, crossing: openCrossing(tools, link, context.signal) });
        }),
        CONVERTING: withThere(convertThere),
        TAKING_BACK: withThere(takeBackTransfer),
      },
    ],
  ]);
}

/** CONVERTING: with the target's own account. What is returned unchanged is the step as it is here. */
async function convertThere(_context: StepContext, step: StepRow, there: There): Promise<StepRow> {
  const converted = await convert(there.context, there.step);
  return converted === there.step ? step : converted;
}

async function findLink(tools: LinkTools, { clusterId: from, remoteClusterId: to }: StepRow): Promise<Link> {
  const link = (await readLinks(tools)).find((one) => one.from === from && one.to === to);
  if (link) return link;
  const message = `No link leads from ${from} to ${to ?? ''} any more: nothing is sent there`;
  throw new StepFailure('give-up', { code: 'SOURCE_GONE', message });
}

function openCrossing(tools: LinkTools, link: Link, signal: AbortSignal): Crossing {
  return {
    link,
    findEntry: async (node) => {
      const entries = await readEntries(tools, { link, paths: [], signal });
      const found = entries.find((one) => one.node === node);
      if (found) return found.entry;
      const fault =
        entries.find((one) => one.fault !== undefined)?.fault ?? 'none of its entries is that node';
      const message = `Node ${node} of cluster ${link.to} cannot be entered now: ${fault}`;
      throw new StepFailure('retry', { code: 'NODE_UNREACHABLE', message });
    },
  };
}
