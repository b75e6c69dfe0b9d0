/** What a portal asks of Template Hub for a class whose base it makes itself. */
import { equal } from 'node:assert/strict';
import { z } from 'zod';
import type { Administrator } from './administrator.ts';
import { clusterId, vmidsPerWorkflow, type Lab } from './lab.ts';
import { mutate } from './mutations.ts';

interface NewClass {
  readonly name: string;
  readonly sourceVmid: number;
  /** The copies of the base get the rest of the workflow's VMIDs, starting with this one. */
  readonly firstVmid: number;
}

/** Creates a class with a student for each node. */
export async function createClass(admin: Administrator, { name, sourceVmid, firstVmid }: NewClass) {
  const { lab } = admin;
  // The default range would be outside the VMIDs that a workflow may use on a real cluster.
  const input = `
    clusterId: "${clusterId}", name: "${name}", sourceVmid: ${sourceVmid}, students: ${lab.nodes.length},
    vmids: { first: ${firstVmid}, last: ${lab.firstVmid + vmidsPerWorkflow - 1} }`;
  const payload = await mutate(admin, `createClass(input: { ${input} })`, 'class { id databaseId }', {
    class: z.object({ id: z.string(), databaseId: z.int() }),
  });
  return payload.class;
}

/** Registers a base, and waits for its copies. */
export async function registerBase(
  admin: Administrator,
  { classId, vmid, sourceVmid }: { classId: number; vmid: number; sourceVmid: number },
): Promise<void> {
  const input = `classId: ${classId}, vmid: ${vmid}, sourceVmid: ${sourceVmid}, replicate: true`;
  const { run } = await mutate(admin, `registerClassTemplate(input: { ${input} })`, 'run { id }', {
    run: z.object({ id: z.string() }),
  });
  await admin.waitUntil(async () => {
    const { outcome } = await admin.lab.query(
      `{ result: replicationRun(id: "${run.id}") { outcome } }`,
      z.object({ outcome: z.string().nullable() }),
    );
    if (outcome === null) return 'The copies of the base have not ended';
    equal(outcome, 'SUCCEEDED', `The copies of the base have ended with ${outcome}`);
    return undefined;
  });
}

/** Returns the VMID that a node is offered for a base or an original. Throws if the lookups disagree. */
export async function lookUp(
  lab: Lab,
  { vmid, name }: { vmid: number; name: string },
  node: string,
): Promise<number | undefined> {
  const shape = z.object({ vmid: z.int().nullable() }).nullable();
  const answers = [];
  for (const field of [
    `resolveTemplate(vmid: ${vmid}, node: "${node}")`,
    `resolveTemplate(name: "${name}", node: "${node}")`,
    `nearestTemplate(vmid: ${vmid}, node: "${node}")`,
  ])
    answers.push((await lab.query(`{ result: ${field} { vmid } }`, shape))?.vmid ?? undefined);
  equal(new Set(answers).size, 1, `The lookups of ${name} on ${node} return ${JSON.stringify(answers)}`);
  return answers[0];
}
