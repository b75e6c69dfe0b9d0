import { describe, expect, test } from 'vitest';
// The CLI imports these on demand, and the manual clock would not wait for the files to load.
import '../../../../src/app/main.ts';
import '../../../../src/cli/api/local.ts';
import {
  minute,
  nodes,
  openFollowedCluster,
  second,
  type FollowedCluster,
} from '../../../app/support/followed-cluster.ts';
import { confirmCommand, withServer } from '../../../campaigns/fault/support/printed-commands.ts';
import { buildTemplate, original } from '../../../campaigns/fault/sweep/world.ts';
import { runHubInProcess } from '../../support.ts';

test('template recover waits for its own replicas, and not for those of other templates', async () => {
  const cluster = await openFollowedCluster();
  const orphans = cluster.listTemplates(original.name).slice(1);
  await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
  await cluster.wait(minute);
  let hasOtherRun = false;
  const request: typeof cluster.installation.request = async (operation) => {
    // The other template's run is queued just before the command looks for runs to follow.
    if (!hasOtherRun && operation.query.includes('replicationRuns')) {
      hasOtherRun = true;
      await cluster.startLongRun({ gibibytes: 100 });
    }
    return cluster.installation.request(operation, 5000);
  };

  const outcome = await withServer({ request }, (url) =>
    confirmCommand(`template-hub template recover ${original.name} --yes`, url),
  );

  expect(outcome).toMatchObject({ code: 0, stderr: '' });
  const recovered = cluster
    .listTemplates(original.name)
    .filter(({ vmid }) => orphans.every((orphan) => orphan.vmid !== vmid));
  expect(recovered.map(({ node }) => node)).toEqual(nodes);
  expect(cluster.listNodes()).toEqual(nodes);
  expect(cluster.listNodes('large')).toEqual(['pve1']);
  expect(await cluster.readRuns()).toContainEqual(expect.objectContaining({ status: 'RUNNING' }));
});

test('template recover ends only when the bad image has lost the name', async () => {
  const cluster = await openFollowedCluster();
  const destroy = { do: 'remove-guest', vmid: original.vmid, task: true } as const;
  await cluster.change(destroy, { do: 'add-guest', guest: buildTemplate(original, { image: 'bad' }) });
  await cluster.wait(4 * minute);
  const kept = cluster.listGuests().find(({ name }) => name.startsWith('previous-'));
  await cluster.change(destroy);
  await cluster.wait(minute);
  const request: typeof cluster.installation.request = (operation) =>
    cluster.installation.request(operation, 2000);

  const outcome = await withServer({ request }, (url) =>
    confirmCommand(`template-hub template recover ${original.name} --from ${kept?.vmid} --yes`, url),
  );

  expect(outcome).toMatchObject({ code: 0, stderr: '' });
  expect(cluster.listTemplates(original.name).map(({ image }) => image)).toEqual(
    nodes.map(() => 'subject/scsi0'),
  );
});

/** Each damages the template, and returns the command that repairs it. */
const damages = {
  'discard-edits': async (cluster: FollowedCluster) => {
    const vmid = cluster.listTemplates(original.name)[1]?.vmid ?? 0;
    // Only root can undo this edit, so the replica is copied again.
    await cluster.change({ do: 'set-guest', vmid, config: { args: '-no-reboot' } });
    return `template discard-edits ${vmid}`;
  },
  recover: async (cluster: FollowedCluster) => {
    await cluster.change({ do: 'remove-guest', vmid: original.vmid, task: true });
    return `template recover ${original.name} --yes`;
  },
};

describe.each(Object.entries(damages))('template %s beside a server', (_name, damage) => {
  /** Runs the command, and requests copies of a large template while the command's own replicas are being made. */
  async function repair({ isServerBusy }: { isServerBusy: boolean }) {
    const cluster = await openFollowedCluster({ hasHeartbeat: true });
    const { installation } = cluster;
    const command = await damage(cluster);
    await cluster.wait(minute);
    // A process that ends a run takes the next one at once, so the first to work executes all of them.
    if (isServerBusy) await cluster.startLongRun({ vmid: 7001, name: 'earlier', gibibytes: 3 });
    const ended = runHubInProcess(command.split(' '), installation.cliOptions);
    const isCopying = () => cluster.requests.some(({ path }) => path.endsWith(`/${original.vmid}/clone`));
    for (let waited = 0; waited < 5 * minute && !isCopying(); waited += second) await cluster.wait(second);
    expect(isCopying()).toBe(true);
    await cluster.startLongRun();

    expect(await installation.waitFor(ended)).toMatchObject({ code: 0, stderr: '' });
    for (const node of nodes) expect(await cluster.findNearest(original.vmid, node), node).toBeDefined();
    return cluster;
  }

  test('ends while the server copies another template', async () => {
    const cluster = await repair({ isServerBusy: true });
    expect(cluster.listNodes('large')).toEqual(['pve1']);
    expect(await cluster.readRuns()).toContainEqual(expect.objectContaining({ status: 'RUNNING' }));
  });

  test("finishes another template's run that it executes itself", async () => {
    const cluster = await repair({ isServerBusy: false });
    expect(cluster.listNodes('large')).toEqual(nodes);
  });
});
