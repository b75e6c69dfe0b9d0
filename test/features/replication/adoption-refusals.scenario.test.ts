import { expect, onTestFinished, test } from 'vitest';
import { writeNameNote } from '../../../src/inventory/assigned-name.ts';
import { parseMarker } from '../../../src/inventory/lineage/marker.ts';
import type { ControlStepInput } from '../../../src/simulator/control/schema.ts';
import { createTestEnvironment } from '../../support/environment/environment.ts';
import { buildWorld, clusterId } from './support/small-world.ts';

const target = { clusterId, vmid: 100, trigger: 'COMMAND' } as const;
const lost: ControlStepInput = { do: 'remove-guest', vmid: 9000 };
const edited: ControlStepInput = { do: 'set-guest', vmid: 100, config: { cores: '8' } };
const unreadable: ControlStepInput = { do: 'fault-on', fault: { kind: 'node-unreachable', node: 'pve2' } };
const unreachable: ControlStepInput = { do: 'fault-on', fault: { kind: 'cut-connection', when: 'before' } };

/** Creates replica 100, and lets a server that only queues runs scan after each change. */
async function replicate(changes: ControlStepInput[], policy?: object) {
  const beforeWrite: ControlStepInput[] = [];
  const lab = await createTestEnvironment({
    world: buildWorld({ nodes: 2, shared: 0, bytes: 2 ** 20 }),
    injectFaults: (send) => async (request) => {
      if (request.method === 'PUT') for (const step of beforeWrite) await lab.simulator.control(step);
      return send(request);
    },
  });
  onTestFinished(() => lab.close());
  const first = lab.boot();
  await lab.settle(first);
  await lab.drive(first.jobs.stop());
  await lab.store.prisma.cluster.updateMany({ data: { filePolicy: JSON.stringify(policy ?? {}) } });
  const { jobs, replicator } = lab.boot({ policy });
  for (const change of changes) {
    await lab.simulator.control(change);
    await lab.drive(replicator.scan(clusterId));
  }
  return {
    lab,
    jobs,
    replicator,
    beforeWrite,
    adopt: () => lab.drive(replicator.adoptTemplate({ ...target, asOriginal: true })),
    discardEdits: (authorize?: () => void) =>
      lab.drive(replicator.discardTemplateEdits({ ...target, authorize })),
    readRow: () => lab.store.prisma.template.findFirst({ where: { vmid: 100 } }),
  };
}

test.each([
  ['its original exists', [], 'ADOPTION_NOT_POSSIBLE'],
  ['it was edited', [edited, lost], 'ADOPTION_NOT_POSSIBLE'],
  ['it cannot be read', [lost, unreadable], 'ADOPTION_NOT_POSSIBLE'],
  ['the cluster is unreachable', [lost, unreachable], 'CLUSTER_UNREACHABLE'],
])('a replica is not adopted if %s', async (_name, changes, code) => {
  await expect((await replicate(changes)).adopt()).rejects.toMatchObject({ code });
});

test('a replica is not adopted while its removal is queued', async () => {
  const { lab, replicator, adopt } = await replicate([lost]);
  await lab.drive(replicator.removeReplicas({ ...target, vmids: [100] }));
  await expect(adopt()).rejects.toMatchObject({ code: 'ADOPTION_NOT_POSSIBLE' });
});

test('an adoption does not overwrite a concurrent edit', async () => {
  const { beforeWrite, adopt } = await replicate([lost]);
  beforeWrite.push(edited);
  await expect(adopt()).rejects.toMatchObject({ code: 'PROXMOX_FAILURE' });
});

test.each<[string, ControlStepInput[], object?]>([
  ['it was not edited', []],
  ['its original is gone', [edited, lost]],
  ['it cannot be read', [edited, unreadable]],
  ['the policy excludes it', [edited], { nodes: { exclude: ['pve2'] } }],
])('a copy is not restored if %s', async (...[_name, changes, policy]) => {
  const { discardEdits } = await replicate(changes, policy);
  const authorize = () => expect.unreachable('The request must be refused first');
  await expect(discardEdits(authorize)).rejects.toMatchObject({ code: 'INVALID_RUN_REQUEST' });
});

test('edits are given up only if the caller may replicate the original', async () => {
  const { discardEdits, readRow } = await replicate([edited]);
  const denial = new Error('denied');
  await expect(
    discardEdits(() => {
      throw denial;
    }),
  ).rejects.toBe(denial);
  expect(await readRow()).toMatchObject({ integrity: 'MODIFIED' });
  await discardEdits();
  expect(await readRow()).toMatchObject({ integrity: 'OUTDATED' });
});

test('accepting the edits of a copy does not remove its marker', async () => {
  const { lab, replicator } = await replicate([edited]);
  await lab.drive(replicator.adoptTemplate(target));
  const copy = lab.simulator.state().clusters[0]?.guests.find(({ vmid }) => vmid === 100);
  expect(parseMarker(copy?.config['description'], 100)).toMatchObject({ kind: 'replica' });
});

test('a replica that replaces its original keeps its alias and its tags', async () => {
  const { lab, adopt } = await replicate([lost]);
  const readCopy = () => lab.simulator.state().clusters[0]?.guests.find(({ vmid }) => vmid === 100);
  const names = { vmid: 100, regular: readCopy()?.name ?? '', assigned: 'current' };
  const description = writeNameNote(readCopy()?.config['description'] ?? '', names);
  const tags = 'channel-stable;mine';
  await lab.simulator.control({ do: 'set-guest', vmid: 100, config: { name: 'current', description, tags } });
  await lab.simulator.control({ do: 'broadcast' });
  await adopt();
  expect(readCopy()).toMatchObject({ name: 'current', config: { tags } });
});

test('edits are not given up if the run that would repair the copy is rejected', async () => {
  const { lab, discardEdits, readRow } = await replicate([edited]);
  const { settingsBaseline, editDecision } = (await readRow()) ?? {};
  const loseOriginal = () => void lab.simulator.control(lost);
  await expect(discardEdits(loseOriginal)).rejects.toMatchObject({ code: 'TEMPLATE_NOT_FOUND' });
  expect(await readRow()).toMatchObject({ integrity: 'MODIFIED', settingsBaseline, editDecision });
});
