import { graphql, type ResultOf } from './api/graphql.ts';
import type { HubApi } from './api/hub-api.ts';
import { explainHanging, hangingFields, listHanging } from './class-hanging.ts';
import { formatBytes } from './progress/format.ts';
import type { Block } from './output.ts';
import { makeTable, toMoment, type Cell } from './output/table.ts';
import { count, showState } from './words.ts';

export const classFields = graphql(
  `
    fragment ClassFields on Class {
      databaseId
      name
      teacher
      state
      sourceVmid
      pool
      vmidFirst
      vmidLast
      createdAt
      cluster {
        clusterId
      }
      baseTemplates {
        vmid
        node
        name
      }
      machines {
        databaseId
        role
        number
        name
        vmid
        node
        state
        assignedTo
        baseVmid
      }
      ...HangingFields
    }
  `,
  [hangingFields],
);

export type ClassShown = ResultOf<typeof classFields>;

export const classPlanFields = graphql(`
  fragment ClassPlanFields on ClassPlan {
    make {
      role
      number
      name
      node
      full
      transfer
      bytes
    }
    remove {
      role
      number
      name
      node
      vmid
    }
    keep {
      role
      name
      node
      vmid
      reason
      message
    }
    takeBack {
      name
      node
      vmid
      message
    }
    warnings
  }
`);

export type ClassPlanShown = ResultOf<typeof classPlanFields>;

/** All classes. */
export async function listClasses(api: HubApi): Promise<ClassShown[]> {
  const document = graphql(
    `
      query {
        classes {
          ...ClassFields
        }
      }
    `,
    [classFields],
  );
  return (await api.ask(document, {})).classes;
}

/** One class by its number, or null. */
export async function findClass(api: HubApi, databaseId: number): Promise<ClassShown | null> {
  const document = graphql(
    `
      query ($databaseId: Int) {
        class(databaseId: $databaseId) {
          ...ClassFields
        }
      }
    `,
    [classFields],
  );
  return (await api.ask(document, { databaseId })).class;
}

/** Classes for people: a table, and how many machines they have. */
export function describeClasses(classes: readonly ClassShown[]): Block[] {
  if (classes.length === 0) return ['There are no classes. Make one with: hub class create'];
  const machines = classes.reduce((sum, one) => sum + one.machines.length, 0);
  return [
    makeTable(
      ['class', 'name', 'teacher', 'cluster', 'source', 'state', 'machines', 'created'],
      classes.map(describeClass),
    ),
    `${count(classes.length, 'class', 'classes')}, ${count(machines, 'machine')}`,
  ];
}

function describeClass(one: ClassShown): Cell[] {
  return [
    one.databaseId,
    one.name,
    one.teacher,
    one.cluster?.clusterId,
    one.sourceVmid,
    showState(one.state),
    one.machines.length,
    toMoment(one.createdAt),
  ];
}

/** A class with its bases and machines. */
export function tellClass(one: ClassShown): Block[] {
  const bases = one.baseTemplates.map((base): Cell[] => ['base', null, base.name, base.vmid, base.node]);
  const machines = one.machines.map((machine): Cell[] => [
    machine.role.toLowerCase(),
    machine.number,
    machine.name,
    machine.vmid,
    machine.node,
    showState(machine.state),
    machine.assignedTo,
  ]);
  const rows = [...bases, ...machines, ...listHanging(one)];
  return [
    ...describeClasses([one]).slice(0, 1),
    ...(rows.length > 0
      ? ['', makeTable(['role', 'n', 'name', 'vmid', 'node', 'state', 'assigned to'], rows)]
      : []),
    `${count(one.machines.length, 'machine')}, ${count(bases.length, 'base')}`,
    ...explainHanging(one),
  ];
}

/** A plan for people. */
export function describeClassPlan(plan: ClassPlanShown): string[] {
  const make = plan.make.map((guest) => {
    const how = guest.full ? `full copy, ${formatBytes(guest.bytes)}` : 'linked clone';
    return `  make    ${guest.role.toLowerCase()} ${guest.name ?? ''} on ${guest.node} (${how})`;
  });
  const remove = plan.remove.map((guest) => `  remove  ${guest.vmid} ${guest.name ?? ''} on ${guest.node}`);
  const keep = plan.keep.map(
    ({ vmid, name, node, reason, message }) =>
      `  keep    ${vmid} ${name ?? ''} on ${node}: ${reason}: ${message}`,
  );
  const takeBack = plan.takeBack.map(
    ({ vmid, name, node, message }) => `  undo    ${vmid} ${name} on ${node}: ${message}`,
  );
  const lines = [
    ...make,
    ...remove,
    ...takeBack,
    ...keep,
    ...plan.warnings.map((warning) => `  warning: ${warning}`),
  ];
  return lines.length > 0 ? lines : ['  nothing is to be done'];
}
