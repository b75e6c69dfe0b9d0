/** Reports the originals that a cluster without a trust rule does not trust, cannot judge yet, or trusts only as they are. */
import { createProblem, type Problem } from '../../domain/problem.ts';
import { createRemedy, mutationStep, type Remedy } from '../../domain/remedy.ts';
import { getProxmoxName } from '../../inventory/assigned-name.ts';
import { readLostName } from '../../inventory/lineage/adoption.ts';
import { readProfile, toCandidateFacts } from '../../inventory/lineage/profile.ts';
import type { FamilyLookup } from '../../inventory/lineage/successors.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import {
  adoptableStates,
  closedAccountNote,
  isInService,
  obstacleReasons,
  readVerdict,
  type Obstacle,
} from '../../inventory/trust/verdict.ts';
import { requiredTo } from '../../proxmox/privileges.ts';
import type { Database } from '../../store/database.ts';
import { loadFamilyLookup } from '../families/index.ts';
import { readClusterEvaluation } from '../placements/index.ts';
import { createScanRemedy } from './causes.ts';
import { suggestOwnName, warnOfUntrustedNamesake } from './clones-by-name.ts';
import { addSentence, formatGuest, type ProblemSource } from './problem.ts';

const subject = 'templates';

export const readUntrustedOriginals: ProblemSource = async (store, clusterIds, clock) => {
  const { prisma } = store;
  const rows = await prisma.template.findMany({
    where: {
      clusterId: { in: clusterIds },
      state: { not: 'MISSING' },
      OR: [{ trustVerdict: { in: [...adoptableStates] } }, { trustFacts: { contains: 'isMoved' } }],
    },
    orderBy: { vmid: 'asc' },
  });
  const problems: Problem[] = [];
  for (const [clusterId, originals] of Map.groupBy(rows, (row) => row.clusterId ?? '')) {
    const { refused = [], others = [] } = Object.groupBy(originals, ({ integrity }) =>
      integrity === 'UNTRUSTED' ? 'refused' : 'others',
    );
    problems.push(...describeUnjudged(clusterId, others), ...others.flatMap(describeMoved));
    if (refused.length === 0) continue;
    const hasTrustedName = await loadNameCheck(prisma, clusterId);
    const cluster = await readClusterEvaluation({ store, clock }, clusterId);
    for (const row of refused)
      problems.push(warnOfUntrustedNamesake(describeRefused(row, hasTrustedName(row)), row, cluster));
  }
  return problems;
};

async function loadNameCheck(prisma: Database, clusterId: string) {
  const rows = await prisma.template.findMany({
    where: { clusterId, state: { notIn: ['MISSING', 'PREVIOUS'] } },
  });
  return createNameCheck(rows, await loadFamilyLookup(prisma, clusterId));
}

/**
 * Returns a function that determines whether an untrusted original has the name or family of a trusted template, or has
 * replaced one under its VMID. It is then either an impostor or a rebuild that nobody gets.
 */
function createNameCheck(rows: readonly TemplateRow[], findFamily: FamilyLookup) {
  const trusted = rows.filter((row) => !row.isClassTemplate && toCandidateFacts(row.integrity).isTrusted);
  const names = new Set(
    trusted.flatMap((row) => [
      row.name,
      getProxmoxName(row),
      ...(row.isReplica && row.state === 'ORPHANED' ? [readLostName(row)] : []),
    ]),
  );
  const families = new Set(
    trusted.flatMap((row) => (row.isReplica ? [] : (findFamily(readProfile(row))?.family ?? []))),
  );
  return (row: TemplateRow): boolean => {
    const family = findFamily(readProfile(row))?.family;
    const hasReplaced = readVerdict(row)?.predecessors?.some(({ name }) => name === row.name) ?? false;
    return names.has(row.name) || hasReplaced || (family !== undefined && families.has(family));
  };
}

function describeRefused(row: TemplateRow, hasTrustedName: boolean): Problem {
  const { obstacle, account, isClosed } = readVerdict(row) ?? {};
  const guest = formatGuest(row);
  const common = {
    kind: 'UNVERIFIED',
    code: 'UNTRUSTED',
    subject,
    message: `${guest} is not looked up or copied. ${row.integrityDetail}`,
  } as const;
  if (obstacle)
    return createProblem(row, {
      ...common,
      title: 'Template waits for a permission check',
      summary: `${guest} is not looked up yet. Template Hub cannot tell who may change it, because ${obstacleReasons[obstacle]}`,
      remedies: [suggestForObstacle(row.clusterId ?? '', obstacle), suggestAdoption(row)],
    });
  const reason = isClosed
    ? `the closed account ${account}, which is limited to some guests, could have changed it`
    : 'an account that is limited to some guests could change it';
  if (!hasTrustedName)
    return createProblem(row, {
      ...common,
      severity: 'INFO',
      title: 'Template untrusted',
      summary: `${guest} is not looked up or copied, because ${reason}`,
      remedies: [createRemedy('If it is meant for its owner alone, leave it as it is'), suggestAdoption(row)],
    });
  return createProblem(row, {
    ...common,
    title: 'Untrusted template has a trusted name',
    summary: `${guest} has the name or family of a trusted template, but no lookup returns it, because ${reason}`,
    // The first remedy is run without knowledge of the disk's content.
    remedies: [
      createRemedy('Find out who made it and what it holds'),
      suggestAdoption(row),
      suggestOwnName(row),
    ],
  });
}

function suggestAdoption({ clusterId, vmid, pool }: TemplateRow): Remedy {
  const rebuilds = pool === null ? '' : `, and so are its rebuilds and later versions in pool ${pool}`;
  return {
    label: 'If you trust its content, adopt it',
    caution: `Template ${vmid} is then trusted${rebuilds}`,
    steps: [mutationStep('adoptTemplate', { clusterId: clusterId ?? '', vmid })],
  };
}

/** Announces that a rebuild would be untrusted in the pool that a template has joined. */
function describeMoved(row: TemplateRow): Problem[] {
  const verdict = readVerdict(row);
  if (!verdict?.isMoved || verdict.account === undefined || !isInService(verdict)) return [];
  const { clusterId, vmid, name, pool } = row;
  const summary = `${formatGuest(row)} stays in service, but a rebuild in pool ${pool} would be untrusted, because ${verdict.account} could have made it`;
  const problem = createProblem(row, {
    kind: 'UNVERIFIED',
    code: 'POOL_UNTRUSTED',
    severity: 'INFO',
    subject,
    title: 'Rebuilds in its pool are untrusted',
    summary,
    message: addSentence(summary, verdict.isClosed && closedAccountNote),
    remedies: [
      {
        label: 'If you rebuild it in that pool, adopt it',
        caution: `Whoever can create guests in pool ${pool} can then replace ${name}`,
        steps: [mutationStep('adoptTemplate', { clusterId: clusterId ?? '', vmid })],
      },
    ],
  });
  return [problem];
}

/** Reports the templates that lack a verdict, although that is not what keeps any of them out of service. */
function describeUnjudged(clusterId: string, rows: readonly TemplateRow[]): Problem[] {
  const unjudged = rows.filter((row) => readVerdict(row)?.obstacle);
  const obstacle = unjudged[0] && readVerdict(unjudged[0])?.obstacle;
  if (obstacle === undefined) return [];
  const summary = `Template Hub cannot tell who may change new templates, because ${obstacleReasons[obstacle]}. Meanwhile, none takes a name that is in use`;
  const problem = createProblem(
    { clusterId },
    {
      kind: 'UNVERIFIED',
      code: 'PERMISSIONS_UNREADABLE',
      severity: 'INFO',
      subject,
      title: 'Template permissions unreadable',
      summary,
      message: `${summary}. Not checked yet: ${unjudged.map(({ vmid }) => vmid).join(', ')}`,
      remedies: [suggestForObstacle(clusterId, obstacle)],
    },
  );
  return [problem];
}

function suggestForObstacle(clusterId: string, obstacle: Obstacle): Remedy {
  if (obstacle === 'unavailable') return createScanRemedy(clusterId);
  const grant =
    obstacle === 'forbidden' ? `${requiredTo.readCluster} on /access` : `${requiredTo.readPools} on /pool`;
  return createRemedy(`Grant Template Hub's account ${grant} and below, as the standard role on / does`);
}
