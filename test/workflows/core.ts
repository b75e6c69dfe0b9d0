/** The core of the product, as its users call it. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import { z } from 'zod';
import type { Administrator } from './support/administrator.ts';
import { clusterId } from './support/lab.ts';
import { mutate } from './support/mutations.ts';
import type { Template } from './support/observer.ts';
import type { Workflow } from './support/workflow.ts';

const name = 'noble';
/** `/cluster/resources` shows a conversion up to about 14 seconds late. */
const resourceLagMs = 20_000;

/** Waits until the server has noticed an original. */
function waitUntilListed(admin: Administrator, { vmid, node }: Template): Promise<void> {
  const source = `{ result: nearestTemplate(vmid: ${vmid}, node: "${node}") { vmid } }`;
  return admin.waitUntil(async () =>
    (await admin.lab.query(source, z.object({}).nullable())) ? undefined : `Template ${vmid} is not listed`,
  );
}

const atStartup: Workflow = {
  title: 'replicate at startup',
  hasContainer: true,
  async run(admin) {
    await admin.lab.stopServer();
    await admin.make({ name });
    await admin.wait(resourceLagMs);
    await admin.lab.startServer();
    await admin.expectServed();
    const runs = await admin.lab.query(
      '{ result: replicationRuns(includeIdle: false) { nodes { trigger stepsTotal } } }',
      z.object({ nodes: z.array(z.object({ trigger: z.string(), stepsTotal: z.int() })) }),
    );
    const copies = admin.lab.nodes.length - 1;
    ok(
      runs.nodes.some(({ trigger, stepsTotal }) => trigger === 'BOOT' && stepsTotal === copies),
      `No run at startup had ${copies} steps. The runs are ${JSON.stringify(runs.nodes)}`,
    );
  },
};

const onRequest: Workflow = {
  title: 'request copies with replicate',
  // Nothing else makes a copy in this mode.
  policy: { mode: 'ON_DEMAND' },
  async run(admin) {
    const template = await admin.make({ name });
    await waitUntilListed(admin, template);
    const call = `replicate(input: { clusterId: "${clusterId}", vmids: [${template.vmid}] })`;
    const { runs } = await mutate(admin, call, 'runs { id }', { runs: z.array(z.object({})) });
    equal(runs.length, 1);
    await admin.expectServed();
  },
};

const classTemplate: Workflow = {
  title: 'register a class template',
  // The teacher's template is an ordinary original until it is registered, and should not be copied meanwhile.
  policy: { mode: 'ON_DEMAND' },
  async run(admin) {
    const source = await admin.make({ name });
    await waitUntilListed(admin, source);
    const base = await admin.make({ name: 'lesson', from: source });
    const created = await mutate(
      admin,
      `createClass(input: { clusterId: "${clusterId}", name: "lesson", sourceVmid: ${source.vmid} })`,
      'class { databaseId }',
      { class: z.object({ databaseId: z.int() }) },
    );
    const classId = created.class.databaseId;
    const { template } = await mutate(
      admin,
      `registerClassTemplate(input: { classId: ${classId}, vmid: ${base.vmid}, sourceVmid: ${source.vmid} })`,
      'template { vmid isClassTemplate }',
      { template: z.object({ vmid: z.int(), isClassTemplate: z.boolean() }) },
    );
    deepEqual(template, { vmid: base.vmid, isClassTemplate: true });
    // The registration must outlast the scan that notices the conversion.
    await admin.wait(2 * resourceLagMs);
    // As in the legacy application, a class template also counts as a replica.
    deepEqual(await admin.lab.get(`/api/templates?class_id=${classId}`, restRows), [
      { proxmox_vmid: base.vmid, node: base.node, is_replica: true, is_class_template: true },
    ]);
  },
};

const restRows = z.array(
  z.object({
    proxmox_vmid: z.int(),
    node: z.string(),
    is_replica: z.boolean(),
    is_class_template: z.boolean(),
  }),
);
const restNodes = z.object({ nodes: z.record(z.string(), z.object({ vmid: z.int() })) });
const restStats = z.object({ total_templates: z.int(), replica_templates: z.int() });

const restRoutes: Workflow = {
  title: 'read the four REST routes',
  async run(admin) {
    const { lab } = admin;
    const original = await admin.make({ name });
    await admin.expectServed();
    const guests = [];
    for (const node of lab.nodes) guests.push(...(await admin.listGuests(node)));
    const rows = guests.map(({ vmid, node }) => ({
      proxmox_vmid: vmid,
      node,
      is_replica: vmid !== original.vmid,
      is_class_template: false,
    }));
    for (const row of rows)
      deepEqual(await lab.get(`/api/templates?vmid=${row.proxmox_vmid}`, restRows), [row]);
    deepEqual(new Set(await lab.get(`/api/templates/by-name/${original.name}`, restRows)), new Set(rows));
    deepEqual(await lab.get(`/api/templates/nodes?vmid=${original.vmid}`, restNodes), {
      nodes: Object.fromEntries(guests.map(({ node, vmid }) => [node, { vmid }])),
    });
    // The counts cover the whole cluster, whose other templates can change between two requests.
    await admin.waitUntil(async () => {
      const all = await lab.get('/api/templates', restRows);
      const replicas = all.filter((row) => row.is_replica && !row.is_class_template);
      const stats = await lab.get('/api/templates/stats', restStats);
      if (stats.total_templates === all.length && stats.replica_templates === replicas.length)
        return undefined;
      return `The list has ${all.length} templates and ${replicas.length} replicas, but the stats are ${JSON.stringify(stats)}`;
    });
  },
};

const killedServer: Workflow = {
  title: 'kill the server during a copy',
  // KiB/s. It makes the copy of a small disk last long enough to be interrupted.
  policy: { bandwidthLimit: 2048 },
  async run(admin) {
    await admin.make({ name });
    await admin.waitUntil(
      async (guests) =>
        guests.some(({ template }) => !template) ? undefined : 'No copy was seen in progress',
      { intervalMs: 1000 },
    );
    await admin.lab.killServer();
    await admin.wait(5000);
    await admin.lab.startServer();
    await admin.expectServed({ extraMs: 5 * 60_000 });
  },
};

const linkedClones: Workflow = {
  title: 'make a linked clone on each node',
  async run(admin) {
    const { label } = await admin.make({ name });
    await admin.expectServed();
    for (const node of admin.lab.nodes) {
      const found = await admin.readThroughLinkedClone(await admin.resolve(name, node));
      equal(found, label, `The linked clone on ${node} has the label "${found}" instead of "${label}"`);
    }
    await admin.expectServed();
  },
};

export const core = [atStartup, onRequest, classTemplate, restRoutes, killedServer, linkedClones];
