/** Reads what a lab looks like, for the assertions and for the report of a failed workflow. */
import { z } from 'zod';
import { describeError } from '../../../src/lib/hub-error.ts';
import { listGuests } from '../../../src/proxmox/endpoints/guests.ts';
import { getTaskLog, listNodeTasks } from '../../../src/proxmox/endpoints/tasks.ts';
import type { GuestAddress } from '../../../src/proxmox/guests/address.ts';
import { adviceFields, adviceSchema, listRemedyCommands } from '../../support/remedies.ts';
import { listAdviceDefects } from './advice.ts';
import type { Lab } from './lab.ts';

export interface Guest extends GuestAddress {
  readonly name: string;
  readonly template: boolean;
}

const shownTasks = 12;
const shownLogLines = 6;

const problemsShape = z.array(
  adviceSchema.extend({ severity: z.string(), message: z.string(), vmid: z.int().nullable() }),
);

export type Problem = z.infer<typeof problemsShape>[number];

/** Lists the guests that the workflow has made or caused. */
export async function listOwnGuests(
  lab: Pick<Lab, 'client' | 'nodes' | 'isOwnGuest'>,
  nodes: readonly string[] = lab.nodes,
): Promise<Guest[]> {
  const guests: Guest[] = [];
  for (const node of nodes)
    for (const kind of ['qemu', 'lxc'] as const)
      for (const { vmid, name = '', template } of await listGuests(lab.client, { kind, node }))
        if (lab.isOwnGuest({ vmid, name })) guests.push({ kind, node, vmid, name, template });
  return guests;
}

/** Lists all problems, including those about other people's guests. Throws if the advice of one is too long or unsafe. */
export async function listProblems(lab: Pick<Lab, 'query' | 'simulation'>): Promise<Problem[]> {
  const problems = await queryProblems(lab);
  const defects = problems.flatMap((problem) =>
    listAdviceDefects(problem, lab.simulation?.listImageCopies()),
  );
  if (defects.length > 0) throw new Error(defects.join('\n'));
  return problems;
}

function queryProblems(lab: Pick<Lab, 'query'>): Promise<Problem[]> {
  return lab.query(`{ result: problems { severity message vmid ${adviceFields} } }`, problemsShape);
}

/** Describes an error, followed by the guests, the problems and the last tasks. */
export async function describeFailure(lab: Lab, error: unknown): Promise<string> {
  const sections = { Guests: describeGuests, Problems: describeProblems, 'Last tasks': describeTasks };
  const lines = [describeError(error)];
  for (const [title, describe] of Object.entries(sections)) {
    const found = await describe(lab).catch((cause: unknown) => [`unknown: ${describeError(cause)}`]);
    lines.push(`${title}:`, ...(found.length > 0 ? found : ['none']).map((line) => `  ${line}`));
  }
  return lines.join('\n');
}

async function describeGuests(lab: Lab): Promise<string[]> {
  const linked = lab.linkTarget ? await listOwnGuests(lab.linkTarget) : [];
  return [...(await listOwnGuests(lab)), ...linked].map(
    ({ node, vmid, name, template }) => `${node}: ${name} (${vmid}${template ? ', template' : ''})`,
  );
}

/** A problem without a VMID may concern the whole cluster, and explain the failure. */
async function describeProblems(lab: Lab): Promise<string[]> {
  return (await queryProblems(lab))
    .filter((problem) => lab.isOwnProblem(problem) || problem.vmid === null)
    .flatMap(({ severity, code, message, remedies }) => [
      `${severity} ${code}: ${message}`,
      ...remedies.map((remedy) => [`  ${remedy.label}`, ...listRemedyCommands(remedy)].join(' $ ')),
    ]);
}

/** A failed task comes with the end of its log, because a migration gives its reason only there. */
async function describeTasks(lab: Lab): Promise<string[]> {
  const tasks = [];
  for (const node of lab.nodes) tasks.push(...(await listNodeTasks(lab.client, node, { source: 'all' })));
  const last = tasks
    .filter(({ id }) => lab.isOwnGuest({ vmid: Number(id), name: '' }))
    .toSorted((left, right) => left.startTime - right.startTime)
    .slice(-shownTasks);
  const lines: string[] = [];
  for (const { upid, startTime, node, type, id, exitStatus = 'running' } of last) {
    lines.push(
      `${new Date(startTime * 1000).toISOString().slice(11, 19)} ${node} ${type} ${id}: ${exitStatus}`,
    );
    const log = exitStatus === 'OK' ? [] : await getTaskLog(lab.client, upid, { limit: 0 });
    lines.push(...log.slice(-shownLogLines).map((line) => `  ${line}`));
  }
  return lines;
}
