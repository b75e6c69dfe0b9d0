/** Follows docs/guides/cross-cluster-replication.md beside a running server. The commands are read from the guide. */
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { z } from 'zod';
import { createTemplateHub } from '../../src/app/main.ts';
import { loadConfig } from '../../src/config/loader.ts';
import { listProblems } from '../../src/features/status/index.ts';
import { parseDrive } from '../../src/simulator/engine/drives.ts';
import type { WorldCluster } from '../../src/simulator/world/schema.ts';
import { createSilentLogger } from '../../src/telemetry/logger.ts';
import { openScenario } from '../support/environment/scenario.ts';
import { readBlocks } from '../support/markdown.ts';
import { runShell } from '../support/pveum.ts';
import { reusePrisma } from '../support/reused-prisma.ts';

const guide = 'docs/guides/cross-cluster-replication.md';
const readSection = (heading: string) => readBlocks(guide, heading).map(({ code }) => code);

/** Gives the target the guide's storage and bridge, and removes the account that the guide creates. */
function prepareCluster(cluster: WorldCluster): WorldCluster {
  if (cluster.id === 'lab') return { ...cluster, guests: [] };
  return {
    ...cluster,
    nodes: cluster.nodes.map((node) => ({ ...node, bridges: ['vmbr0', 'vmbr1'] })),
    storages: cluster.storages.map((item) => (item.id === 'local-lvm' ? { ...item, id: 'data' } : item)),
    users: cluster.users.filter(({ id }) => id !== 'link@pve'),
    tokens: cluster.tokens.filter(({ user }) => user !== 'link@pve'),
    roles: cluster.roles.filter(({ id }) => id !== 'TemplateHubLink'),
    acl: cluster.acl.filter(({ id }) => id !== 'link@pve'),
  };
}

async function startServer() {
  const lab = await openScenario('link', { change: prepareCluster });
  const { folder, clock, createClient } = lab;
  const load = () => loadConfig({ environment: { PORT: '0' }, folder });
  const options = { logger: createSilentLogger(), folder, clock, createClient, createPrisma: reusePrisma };
  const hub = await createTemplateHub({ ...options, config: load() });
  onTestFinished(() => lab.drive(hub.stop()));
  await lab.drive(hub.start());
  return {
    ...lab,
    reload: () => lab.drive(hub.reload(load)),
    build: (vmid: number, image: string) =>
      lab.add(vmid, 'noble', {
        config: { tags: 'gold', net0: 'virtio=BC:24:11:00:00:01,bridge=vmbr0' },
        disks: [{ key: 'scsi0', storage: 'local-lvm', size: '1G', image }],
      }),
    /** Lets the server work, and returns the codes of the problems. */
    wait: async (minutes = 5) => {
      await lab.drive(clock.sleep(minutes * 60_000));
      return (await listProblems(hub.store, clock)).map(({ code }) => code);
    },
  };
}

type Lab = Awaited<ReturnType<typeof startServer>>;

/** Runs each line of a code block, which must succeed, and returns the output of the last. */
async function paste(lab: Lab, block = ''): Promise<string> {
  let output = '';
  for (const line of block.split('\n')) output = await runLine(lab, line.replace(/ +#.*/, ''));
  return output;
}

async function runLine(lab: Lab, line: string): Promise<string> {
  const [program, ...args] = line.split(' ');
  if (line === 'systemctl reload template-hub') return (await lab.reload()).join();
  if (program === 'qm') return changeGuest(lab, args);
  if (program === 'pveum') {
    const send = async (method: string, path: string, parameters: Record<string, string>) => ({
      status: 200,
      reason: 'OK',
      // This throws unless the request succeeds.
      data: await lab.admin(method, path, parameters, 'edge'),
    });
    return (await runShell(line, send)).output;
  }
  expect(program).toBe('template-hub');
  const confirmation = line.includes(' replicate remove ') ? ['--yes'] : [];
  const { code, stdout, stderr } = await lab.hub(...args, ...confirmation);
  expect(code, `${line}\n${stdout}${stderr}`).toBe(0);
  return stdout;
}

async function changeGuest(lab: Lab, [verb, vmid, option = '', value = '']: string[]): Promise<string> {
  const cluster = lab.guests().some((guest) => guest.vmid === Number(vmid)) ? 'lab' : 'edge';
  const path = `/nodes/${lab.guests(cluster).find((guest) => guest.vmid === Number(vmid))?.node}/qemu/${vmid}`;
  expect(['set', 'destroy']).toContain(verb);
  if (verb === 'set') await lab.admin('PUT', `${path}/config`, { [option.slice(2)]: value }, cluster);
  else await lab.admin('DELETE', path, {}, cluster);
  return '';
}

/** Lists the images of the templates that tools find under a name in the target. */
function listImages(lab: Lab, name: string) {
  const volumes = lab.simulator.state().clusters.find(({ id }) => id === 'edge')?.volumes ?? [];
  return lab
    .guests('edge')
    .filter((guest) => guest.template && [name, `${name}-replica`].includes(guest.name ?? ''))
    .map(({ config }) => parseDrive('scsi0', config['scsi0'] ?? '').volume)
    .map((volume) => volumes.find(({ volid }) => volid === volume)?.image);
}

async function setUpLink(lab: Lab): Promise<void> {
  const [account, _underTokenPolicy, entry = '', commands] = readSection('Set up a link');
  const { value } = z.object({ value: z.string() }).parse(JSON.parse(await paste(lab, account)));
  const file = z.object({ links: z.array(z.looseObject({})) });
  lab.configure({}, file.parse(parse(entry.replace(/=[0-]+/, `=${value}`))));
  await paste(lab, commands);
}

test('a link is set up, delivers a rebuild, and is removed with its copies', async () => {
  const lab = await startServer();
  await lab.build(9000, 'first');
  await setUpLink(lab);
  expect(await lab.wait()).toEqual([]);
  expect(listImages(lab, 'noble')).toEqual(['first', 'first']);
  expect(await paste(lab, readSection('What to expect')[0])).toContain('edge2');

  await lab.delete(9000);
  await lab.build(9000, 'second');
  expect(await lab.wait(7)).toEqual([]);
  expect(listImages(lab, 'noble')).toEqual(['second', 'second']);

  const [pause, reload, removeReplicas, resume, revoke] = readSection('Remove a link');
  await paste(lab, pause);
  lab.configure({});
  await paste(lab, reload);
  expect(await lab.wait()).toEqual([]);
  expect(listImages(lab, 'noble')).toEqual(['second', 'second']);
  await paste(lab, /qm destroy \d+/.exec(await paste(lab, removeReplicas))?.[0]);
  await paste(lab, resume);
  await paste(lab, revoke);
  expect(await lab.wait()).toEqual([]);
  expect(lab.guests('edge')).toEqual([]);
  expect(lab.guests()).toMatchObject([{ vmid: 9000 }]);
});

test('a link takes over from a copy made by hand, and follows a rename', async () => {
  const lab = await startServer();
  const disks = [{ key: 'scsi0', storage: 'data', size: '1G', image: 'by-hand' }];
  await lab.add(8000, 'noble', { node: 'edge1', disks }, 'edge');
  await lab.build(9000, 'first');
  await setUpLink(lab);
  expect(await lab.wait()).toEqual(['LINK_NAME_DIFFERS']);
  expect(listImages(lab, 'noble')).toEqual(['by-hand', 'by-hand']);

  await paste(lab, readSection('If the target already has the name')[0]);
  expect(await lab.wait()).toEqual([]);
  expect(listImages(lab, 'noble')).toEqual(['first', 'first']);
  expect(listImages(lab, 'noble-8000')).toEqual(['by-hand', 'by-hand']);

  const vmids = lab.guests('edge').map(({ vmid }) => vmid);
  await paste(lab, readSection('Rename a template')[0]);
  expect(await lab.wait()).toEqual([]);
  expect(listImages(lab, 'noble-old')).toEqual(['first', 'first']);
  expect(lab.guests('edge').map(({ vmid }) => vmid)).toEqual(vmids);
});
