import type { ApiClient } from '../../api/client.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import { formatBytes, formatState, pluralize } from '../../output/format.ts';
import { createTable, toDateCell, type Cell } from '../../output/table.ts';
import { styled, type Line } from '../../output/text.ts';
import type { Block } from '../../output/writer.ts';

/** What a class was to be rid of and is not: fields of the API's `Class`. */
const leftoverFields = graphql(`
  fragment HangingFields on Class {
    leaving {
      role
      number
      name
      vmid
      node
      reasonCode
      reason
      since
    }
    halfMade {
      vmid
      name
      node
      message
    }
  }
`);

type LeftoverGuests = ResultOf<typeof leftoverFields>;

/** As rows of the table of a class's guests. */
function leftoverRows({ leaving, halfMade }: LeftoverGuests): Cell[][] {
  return [
    ...leaving.map(({ role, number, name, vmid, node }): Cell[] => [
      role.toLowerCase(),
      number,
      name,
      vmid,
      node,
      'leaving',
    ]),
    ...halfMade.map(({ name, vmid, node }): Cell[] => [null, null, name, vmid, node, 'half made']),
  ];
}

/** Why each of them is still there. */
function leftoverWarnings({ leaving, halfMade }: LeftoverGuests): Line[] {
  return [
    ...leaving.map(({ vmid, reasonCode, reason }) =>
      warningLine(reason === null ? `${vmid} is to go` : `${vmid} is to go: ${reasonCode ?? ''}: ${reason}`),
    ),
    ...halfMade.map(({ vmid, message }) => warningLine(`${vmid} is half made: ${message}`)),
  ];
}

function warningLine(words: string): Line {
  return [styled('yellow', '!'), ` ${words}`];
}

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
  [leftoverFields],
);

export type ClassView = ResultOf<typeof classFields>;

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

export type ClassPlanView = ResultOf<typeof classPlanFields>;

/** All classes. */
export async function listClasses(api: ApiClient): Promise<ClassView[]> {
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
  return (await api.request(document, {})).classes;
}

/** One class by its number, or null. */
export async function findClass(api: ApiClient, databaseId: number): Promise<ClassView | null> {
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
  return (await api.request(document, { databaseId })).class;
}

/** Classes for people: a table, and how many machines they have. */
export function describeClasses(classes: readonly ClassView[]): Block[] {
  if (classes.length === 0) return ['There are no classes. Make one with: hub class create'];
  const machines = classes.reduce((sum, one) => sum + one.machines.length, 0);
  return [
    createTable(
      ['class', 'name', 'teacher', 'cluster', 'source', 'state', 'machines', 'created'],
      classes.map(classRow),
    ),
    `${pluralize(classes.length, 'class', 'classes')}, ${pluralize(machines, 'machine')}`,
  ];
}

function classRow(one: ClassView): Cell[] {
  return [
    one.databaseId,
    one.name,
    one.teacher,
    one.cluster?.clusterId,
    one.sourceVmid,
    formatState(one.state),
    one.machines.length,
    toDateCell(one.createdAt),
  ];
}

/** A class with its bases and machines. */
export function describeClassDetails(one: ClassView): Block[] {
  const bases = one.baseTemplates.map((base): Cell[] => ['base', null, base.name, base.vmid, base.node]);
  const machines = one.machines.map((machine): Cell[] => [
    machine.role.toLowerCase(),
    machine.number,
    machine.name,
    machine.vmid,
    machine.node,
    formatState(machine.state),
    machine.assignedTo,
  ]);
  const rows = [...bases, ...machines, ...leftoverRows(one)];
  return [
    ...describeClasses([one]).slice(0, 1),
    ...(rows.length > 0
      ? ['', createTable(['role', 'n', 'name', 'vmid', 'node', 'state', 'assigned to'], rows)]
      : []),
    `${pluralize(one.machines.length, 'machine')}, ${pluralize(bases.length, 'base')}`,
    ...leftoverWarnings(one),
  ];
}

/** A plan for people. */
export function describeClassPlan(plan: ClassPlanView): string[] {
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
