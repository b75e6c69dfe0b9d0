import { expect, test } from 'vitest';
import { z } from 'zod';
import type { OptionalFeatures } from '../../src/app/optional-features.ts';
import type { StepHandler } from '../../src/jobs/index.ts';
import { buildTemplate, original } from '../campaigns/fault/sweep/world.ts';
import { minute, nodes, openFollowedCluster, type FollowedCluster } from './support/followed-cluster.ts';

const nothing = async () => undefined;
const none = async () => [];
const findsNothing = async () => () => undefined;

function absent(): never {
  throw new Error('The core has called a part that only families, builds or links need');
}

const absentStep: StepHandler = {
  phases: { PLANNED: absent, ROLLING_BACK: absent },
  uninterruptible: [],
  createsGuest: false,
  concurrencyGroup: absent,
};

const features: OptionalFeatures = {
  families: {
    familyFacts: {
      channels: {
        followAlias: nothing,
        findVersion: nothing,
        findRevocationReason: nothing,
        findAwaitedVersions: nothing,
        loadFamilyLookup: findsNothing,
        explainUnavailable: none,
      },
      listAliases: none,
      readBuildSettings: nothing,
    },
    createFamilyReconciler: () => nothing,
    createListingService: () => ({ findDelays: absent }),
    createNamingInputs: () => ({ updateChannels: nothing, loadFamilyTags: findsNothing }),
    createRevokedCloneTracker: () => nothing,
    loadFamilyLookup: findsNothing,
    readGateFamilies: none,
    readNewestVmids: () => Promise.resolve(new Set()),
    listOriginalRemovals: none,
    authorizeOriginalRemoval: absent,
    auditOriginalRemoved: nothing,
    auditOriginalFailure: nothing,
  },
  builds: {
    buildStepHandler: absentStep,
    createBuildJobs: () => ({
      service: { build: absent, check: absent, diagnose: none },
      runHandler: { plan: absent },
      runTimers: async () => Infinity,
    }),
    createDownloader: () => absent,
    listOperatorBuilds: none,
    listSources: none,
    restoreBuilds: nothing,
  },
  links: {
    createLinkJobs: () => ({
      service: { list: none, plan: absent, setPaused: absent },
      stepHandler: absentStep,
      remoteCopies: { getClient: absent, withLinkClient: absent },
      planSteps: async () => ({ steps: [] }),
      refreshBlockers: nothing,
    }),
    diagnoseLinks: none,
  },
};

/** Expects one template of the name on each node, which has the image and which a lookup by name returns. */
async function expectServed(cluster: FollowedCluster, image: string): Promise<void> {
  const templates = cluster.listTemplates(original.name);
  expect(templates).toMatchObject(nodes.map((node) => ({ node, image: `${image}/scsi0` })));
  for (const { node, vmid } of templates) {
    const lookup = `{ result: resolveTemplate(name: "${original.name}", node: "${node}") { vmid } }`;
    expect(await cluster.query(lookup, z.unknown())).toEqual({ vmid });
  }
  expect(await cluster.readWarnings()).toEqual([]);
}

test('a server without families, builds and links replicates, follows a rebuild, recovers and registers', async () => {
  const cluster = await openFollowedCluster({ features });
  const mutate = async (name: string, input: object) => {
    expect(await cluster.installation.mutate(name, { clusterId: 'lab', ...input })).toBeUndefined();
    await cluster.wait(3 * minute);
  };

  expect(await cluster.readRuns()).toMatchObject([{ trigger: 'BOOT' }]);
  await expectServed(cluster, original.name);

  await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
  await cluster.change({
    do: 'add-guest',
    guest: buildTemplate({ ...original, vmid: 9001 }, { image: 'bad' }),
  });
  await cluster.wait(5 * minute);
  await expectServed(cluster, 'bad');
  const previous = cluster.listGuests().filter(({ name }) => name.startsWith('previous-'));
  expect(previous).toHaveLength(1);

  await cluster.change({ do: 'remove-guest', vmid: 9001, task: true }, { do: 'broadcast' });
  await mutate('recoverTemplate', { name: original.name, from: previous[0]?.vmid, vmid: original.vmid });
  await expectServed(cluster, original.name);

  await mutate('createClass', { name: 'Linux', sourceVmid: original.vmid, students: 1 });
  const base = { vmid: 9100, classId: 1, sourceVmid: original.vmid };
  await cluster.change({ do: 'add-guest', guest: buildTemplate({ vmid: base.vmid, name: 'by-hand' }) });
  await mutate('registerClassTemplate', { ...base, node: 'pve1' });
  const templates = await cluster.query(
    '{ result: templates { nodes { vmid classId sourceVmid isClassTemplate } } }',
    z.object({ nodes: z.array(z.unknown()) }),
  );
  expect(templates.nodes).toContainEqual({ ...base, isClassTemplate: true });
});
