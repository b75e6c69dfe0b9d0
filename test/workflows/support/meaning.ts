/** Checks what a name gives. It knows which image people last meant, and none of Template Hub's rules. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import { z } from 'zod';
import type { ProblemCode } from '../../../src/domain/problem-codes.ts';
import { findRemedy, listRemedyCommands } from '../../support/remedies.ts';
import type { Administrator } from './administrator.ts';
import { expectAgreement, listTemplates, listWarnings, lookUp } from './aftermath.ts';
import { listProblems, type Problem } from './diagnosis.ts';
import { clusterId, listClusters, type Cluster, type Lab } from './lab.ts';
import type { Template } from './observer.ts';
import { paste } from './printed-commands.ts';
import { expectTrueStatus } from './verdict.ts';

const minuteMs = 60_000;
const restVmid = z.object({ vmid: z.int() });

/** Lists the copies that a tool finds if it clones by name, under either name pattern. */
export async function listNamedReplicas(admin: Administrator, cluster: Cluster, name: string) {
  const originals = cluster.id === clusterId ? admin.originals : [];
  return (await listTemplates(cluster))
    .filter((template) => [name, `${name}-replica`].includes(template.name))
    .filter((template) => !originals.some(({ vmid }) => vmid === template.vmid));
}

async function findDuplicate(admin: Administrator, name: string): Promise<string | undefined> {
  for (const cluster of listClusters(admin.lab)) {
    const replicas = await listNamedReplicas(admin, cluster, name);
    for (const [node, { length }] of Map.groupBy(replicas, (replica) => replica.node))
      if (length > 1) return `${node} has ${length} replicas named ${name}`;
  }
  return undefined;
}

/** Describes a node where GraphQL, REST or a name in Proxmox gives another image. */
async function findOtherImage(admin: Administrator, meant: Template): Promise<string | undefined> {
  const { lab } = admin;
  const { name, label } = meant;
  for (const cluster of listClusters(lab)) {
    const replicas = await listNamedReplicas(admin, cluster, name);
    const templates = await listTemplates(cluster);
    for (const node of cluster.nodes) {
      const found = await lookUp(lab, cluster, node, name);
      if (found !== label)
        return `The lookup of ${name} on ${node} returns ${found ?? 'nothing'} instead of ${label}`;
      const path = `/api/families/${name}/channels/latest?cluster_id=${cluster.id}&node=${node}`;
      const { vmid } = await lab.get(path, restVmid);
      const answer = templates.find((template) => template.vmid === vmid);
      if (answer?.label !== label || ![name, `${name}-replica`].includes(answer.name))
        return `${path} returns ${answer?.name} with ${answer?.label} instead of ${label}`;
      const other = replicas.find((replica) => replica.node === node && replica.label !== label);
      if (other) return `${other.name} on ${node} has ${other.label} instead of ${label}`;
    }
  }
  return undefined;
}

/** Polls for two minutes per cluster, as the guide promises. Throws with the last defect. */
async function waitAsPromised(
  admin: Administrator,
  findDefect: () => Promise<string | undefined>,
): Promise<void> {
  const { lab } = admin;
  const deadline = lab.now() + 2 * minuteMs * listClusters(lab).length + lab.slackMs;
  for (let defect = await findDefect(); defect !== undefined; defect = await findDefect()) {
    ok(lab.now() < deadline, defect);
    await admin.wait(minuteMs / 4);
  }
}

/** Waits until a template's name gives its image on every node. */
export function expectName(admin: Administrator, meant: Template): Promise<void> {
  return waitAsPromised(
    admin,
    async () => (await findOtherImage(admin, meant)) ?? findDuplicate(admin, meant.name),
  );
}

/** Lets hours pass, and gives the server the time to act. */
export async function passHours({ lab, undo }: Administrator, hours: number): Promise<void> {
  // Afterwards, an image that has gone too early could pass for an expired one.
  await undo.check();
  await lab.skip(hours * 60 * minuteMs);
  await lab.sleep(2 * minuteMs);
}

/**
 * The assertion that the workflows about names share. Once things have settled, the name gives the image that people
 * last meant on every node, or a warning names the template and the cause. The lookups agree, unless a warning names
 * the template. No node has two replicas under that name.
 *
 * @param causes - The codes of the warnings that people have caused. Any other warning fails.
 */
export async function expectMeaning(
  admin: Administrator,
  meant: Template,
  ...causes: ProblemCode[]
): Promise<void> {
  await passHours(admin, 2);
  const duplicate = await findDuplicate(admin, meant.name);
  ok(duplicate === undefined, duplicate);
  await expectTrueStatus(admin.lab, meant, causes);
  // The oracle does not cover REST.
  const defect = await findOtherImage(admin, meant);
  const isReported = (await listWarnings(admin.lab)).some((warning) => mentions(warning, meant.name));
  ok(defect === undefined || isReported, `${defect}, and no warning names ${meant.name}`);
  await expectAgreement(admin.lab, meant.name);
}

/** Like `expectMeaning`, where nothing is left to warn about. */
export async function expectCalm(admin: Administrator, meant: Template): Promise<void> {
  await expectMeaning(admin, meant);
  deepEqual(await admin.listWarnings(), [], 'No warning may remain');
}

/** Like `expectCalm`, beside other originals with the name. They are a warning only if replicas have that very name. */
export function expectCalmBeside(admin: Administrator, meant: Template, code: ProblemCode): Promise<void> {
  return admin.sharesNames ? expectMeaning(admin, meant, code) : expectCalm(admin, meant);
}

function mentions({ message }: Problem, subject: string | number): boolean {
  return new RegExp(`\\b${subject}\\b`).test(message);
}

/** Waits for a note or a warning whose message names all subjects. */
export async function expectProblem(
  admin: Administrator,
  severity: 'INFO' | 'WARNING',
  ...subjects: (string | number)[]
): Promise<Problem> {
  let found: Problem | undefined;
  await waitAsPromised(admin, async () => {
    found = (await listProblems(admin.lab)).find(
      (problem) => problem.severity === severity && subjects.every((subject) => mentions(problem, subject)),
    );
    return found ? undefined : `No ${severity} names ${subjects.join(' and ')}`;
  });
  ok(found);
  return found;
}

/** Runs the one of a problem's remedies that contains a word, such as `destroy`. */
export async function applyRemedy(admin: Administrator, problem: Problem, word: string): Promise<void> {
  const remedy = findRemedy(problem, word);
  ok(remedy, `${problem.code} offers no command with "${word}"`);
  for (const command of listRemedyCommands(remedy)) await paste(admin, command);
}

/** Checks that the legacy routes list an original, and give only its own image for its VMID, on at least `nodes`. */
export async function expectOwnImage(
  lab: Lab,
  { vmid, name, label }: Template,
  nodes: readonly string[],
): Promise<void> {
  const templates = await listTemplates({ ...lab, id: clusterId });
  const path = `/api/templates/nodes?vmid=${vmid}&cluster_id=${clusterId}`;
  const answer = await lab.get(path, z.object({ nodes: z.record(z.string(), restVmid) }));
  for (const node of new Set([...nodes, ...Object.keys(answer.nodes)])) {
    const found = templates.find((template) => template.vmid === answer.nodes[node]?.vmid)?.label;
    equal(found, label, `${path} returns ${found ?? 'nothing'} on ${node} instead of ${label}`);
  }
  const rows = await lab.get(
    `/api/templates/by-name/${name}?cluster_id=${clusterId}`,
    z.array(z.object({ proxmox_vmid: z.int() })),
  );
  ok(
    rows.some((row) => row.proxmox_vmid === vmid),
    `by-name does not list ${vmid}`,
  );
}
