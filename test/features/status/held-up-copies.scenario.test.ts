/** Tests that the problem of a blocked copy leads with its cause and offers Retry, on a server with default settings. */
import { expect, onTestFinished, test } from 'vitest';
import { z } from 'zod';
import { roles } from '../../../src/proxmox/privileges.ts';
import { confirmCommand, withServer } from '../../campaigns/fault/support/printed-commands.ts';
import { adviceFields, adviceSchema, listRemedyCommands } from '../../support/remedies.ts';
import {
  openNamesakeSite,
  type NamesakeSite,
  type SiteOptions,
} from '../placements/support/namesake-site.ts';

const problemsSchema = z.array(adviceSchema.extend({ title: z.string(), severity: z.string() }));

function setRole({ simulator }: Pick<NamesakeSite, 'simulator'>, privileges: readonly string[]) {
  const role = { id: 'TemplateHub', privileges: [...privileges] };
  return simulator.control({ do: 'set-role', cluster: 'lab', role });
}

async function openSite(options: SiteOptions = {}) {
  const site = await openNamesakeSite({
    ...options,
    beforeStart: async (simulator) => {
      if (options.moreEdgeNodes) return;
      await setRole({ simulator }, roles.TemplateHub);
      const acl = { path: '/', id: 'hub@pve', role: 'Administrator' };
      await simulator.control({ do: 'remove-acl', acl });
      await simulator.control({ do: 'set-acl', acl: { ...acl, role: 'TemplateHub' } });
    },
  });
  onTestFinished(() => site.hub.close());
  return site;
}

async function readWarnings({ hub }: NamesakeSite) {
  const problems = await hub.query(
    `{ result: problems { title severity ${adviceFields} } }`,
    {},
    problemsSchema,
  );
  return problems.filter(({ severity }) => severity !== 'INFO');
}

async function listTransferBlockers({ hub }: NamesakeSite) {
  const schema = z.array(z.object({ code: z.string(), blocksTransfer: z.boolean() }));
  const problems = await hub.query('{ result: problems { code blocksTransfer } }', {}, schema);
  return problems.filter(({ blocksTransfer }) => blocksTransfer).map(({ code }) => code);
}

function readHeadline({ hub }: NamesakeSite) {
  return hub.query(
    '{ result: headline { state text } }',
    {},
    z.object({ state: z.string(), text: z.string() }),
  );
}

/** Expects the first problem to have the code, applies the repair, and runs the problem's last command. */
async function expectCauseAndRetry(site: NamesakeSite, code: string, repair: () => Promise<unknown>) {
  const [first] = await readWarnings(site);
  expect(first?.code).toBe(code);
  expect((await readHeadline(site)).text).toContain(first?.title);
  const retry = listRemedyCommands(first?.remedies.at(-1)).at(-1) ?? '';
  expect(retry).toContain('replicate run');
  await repair();
  await withServer(site.hub, (url) => site.hub.waitFor(confirmCommand(`${retry} --no-wait`, url)));
  await site.hub.wait(100_000);
  expect(await readWarnings(site)).toEqual([]);
}

const addGpu = ({ simulator }: NamesakeSite, vmid: number) =>
  simulator.control({ do: 'set-guest', vmid, config: { hostpci0: 'mapping=gpu' } });
const allowGpu = (site: NamesakeSite) => setRole(site, [...roles.TemplateHub, 'Mapping.Use']);

const fill = ({ simulator }: NamesakeSite, node: string, cluster = 'lab') =>
  simulator.control({ do: 'fault-on', cluster, fault: { kind: 'storage-full', storage: 'data', node } });
const free = ({ simulator }: NamesakeSite, cluster = 'lab') =>
  simulator.control({ do: 'fault-off', cluster });

test('an original that gets a device which the account may not use', async () => {
  const site = await openSite();
  await site.make(300, 'one');
  await site.settle();
  await addGpu(site, 300);
  await site.settle(2);
  expect(await site.lookUp()).toEqual(['one', null, null]);
  expect((await readHeadline(site)).text).not.toMatch(/pve\d/);
  await expectCauseAndRetry(site, 'PRIVILEGE_MISSING', () => allowGpu(site));
  expect(await site.lookUp()).toEqual(['one', 'one', 'one']);
});

test('a class base that gets a device which the account may not use', async () => {
  const site = await openSite();
  await site.make(300, 'plain', { name: 'kali' });
  await site.settle();
  await site.hub.mutate('createClass', { clusterId: 'lab', name: 'Net', sourceVmid: 300 });
  await site.make(410, 'week-1');
  await site.hub.mutate('registerClassTemplate', { classId: 1, vmid: 410, sourceVmid: 300, replicate: true });
  await site.settle();
  expect(await readWarnings(site)).toEqual([]);
  await addGpu(site, 410);
  await site.settle(2);
  await expectCauseAndRetry(site, 'PRIVILEGE_MISSING', () => allowGpu(site));
});

test('a container on shared storage that is resized while a target is full', async () => {
  const site = await openSite({ type: 'lxc', policy: { storage: { '*': 'data' } } });
  await site.make(300, 'one', { storage: 'nas' });
  await site.settle();
  await fill(site, 'pve2');
  await site.simulator.control({ do: 'resize-disk', vmid: 300, disk: 'rootfs', size: '128M' });
  await site.settle(2);
  expect(await listTransferBlockers(site)).toEqual([]);
  await expectCauseAndRetry(site, 'STORAGE_LOW', () => free(site));
  expect(await site.lookUp()).toEqual(['one', 'one', 'one']);
});

test('a new template whose account has lost a privilege', async () => {
  const site = await openSite();
  await setRole(
    site,
    roles.TemplateHub.filter((name) => name !== 'VM.Migrate'),
  );
  await site.make(300, 'one');
  await site.settle(2);
  await expectCauseAndRetry(site, 'PRIVILEGE_MISSING', () => setRole(site, roles.TemplateHub));
  expect(await site.lookUp()).toEqual(['one', 'one', 'one']);
});

test('a transfer into a full storage', async () => {
  const site = await openSite({ moreEdgeNodes: [] });
  await site.make(301, 'two', { name: 'db' });
  await site.settle();
  await fill(site, 'edge1', 'edge');
  await site.make(300, 'one');
  await site.settle(2);
  expect(await listTransferBlockers(site)).toEqual(['STORAGE_LOW']);
  await expectCauseAndRetry(site, 'STORAGE_LOW', () => free(site, 'edge'));
  expect(await site.lookUp('web', 'edge')).toEqual(['one']);
});

test('a template on shared storage whose own node is excluded and off', async () => {
  const site = await openSite({ policy: { sharedStorage: 'skip', nodes: { exclude: ['pve3'] } } });
  await site.make(300, 'one', { storage: 'nas', node: 'pve3' });
  await site.settle();
  expect(await readWarnings(site)).toEqual([]);
  await site.turnOff('pve3');
  await site.settle(1);
  expect(await site.lookUp()).toEqual([null, null, null]);
  await expectCauseAndRetry(site, 'REPLICA_BLOCKED', () => site.turnOn());
});
