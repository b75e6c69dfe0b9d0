import { listBaseLines } from '../../../domain/base-lines.ts';
import { isInUse } from '../../../domain/in-use.ts';
import { nameVmState } from '../../../domain/state-names.ts';
import { collectPages, type ApiClient } from '../../api/client.ts';
import type { ApiOptions } from '../../api/connection.ts';
import { graphql, type ResultOf } from '../../api/graphql.ts';
import type { CliContext } from '../../context.ts';
import { CommandFailed } from '../../errors.ts';
import { formatBytes, formatState, pluralize } from '../../output/format.ts';
import { createTable, toDateCell, type Cell } from '../../output/table.ts';
import { createNote, styled } from '../../output/text.ts';
import { writeBlocks, writeJson, type Block } from '../../output/writer.ts';

/** GraphQL fragment that selects a class's partially created guests and its guests awaiting deletion. */
const leftoverFields = graphql(`
  fragment LeftoverFields on Class {
    pendingRemovals {
      role
      number
      name
      vmid
      node
      reasonCode
      reason
      since
    }
    incompleteGuests {
      vmid
      name
      node
      message
    }
  }
`);

type LeftoverGuests = ResultOf<typeof leftoverFields>;

function leftoverRows({ pendingRemovals, incompleteGuests }: LeftoverGuests): Cell[][] {
  return [
    ...pendingRemovals.map(({ role, number, name, vmid, node }): Cell[] => [
      role.toLowerCase(),
      number,
      name,
      vmid,
      node,
      'pending removal',
    ]),
    ...incompleteGuests.map(({ name, vmid, node }): Cell[] => [null, null, name, vmid, node, 'incomplete']),
  ];
}

/** Formats a warning for each guest that is partially created or is still awaiting deletion. */
function leftoverWarnings({ pendingRemovals, incompleteGuests }: LeftoverGuests): Block[] {
  return [
    ...pendingRemovals.map(({ vmid, reasonCode, reason }) => {
      if (isInUse(reasonCode)) return `${vmid} will be removed automatically once nothing uses it.`;
      const blocker = reason === null ? '' : `: ${reasonCode ?? ''}: ${reason}`;
      return warningLine(`${vmid} is pending removal${blocker}`);
    }),
    ...incompleteGuests.map(({ vmid, message }) => warningLine(`${vmid} is incomplete: ${message}`)),
  ];
}

function warningLine(message: string): Block {
  return createNote(styled('yellow', '!'), message);
}

export const classFields = graphql(
  `
    fragment ClassFields on Class {
      databaseId
      name
      teacher
      state
      deletedAt
      owner
      teacherAccess
      dhcp
      revision
      sourceVmid
      sourceName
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
        isBaseCopy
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
        proxmoxUser
        baseVmid
        revision
      }
      ...LeftoverFields
    }
  `,
  [leftoverFields],
);

export type ClassView = ResultOf<typeof classFields>;

export const classPlanFields = graphql(`
  fragment ClassPlanFields on ClassPlan {
    image
    bases {
      vmid
      name
    }
    create {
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
    rollBack {
      name
      node
      vmid
      message
    }
    warnings
  }
`);

export type ClassPlanView = ResultOf<typeof classPlanFields>;

export function listClasses(api: ApiClient): Promise<ClassView[]> {
  const document = graphql(
    `
      query ($after: String) {
        classes(first: 20, after: $after) {
          nodes {
            ...ClassFields
          }
          pageInfo {
            hasNextPage
            endCursor
          }
        }
      }
    `,
    [classFields],
  );
  return collectPages(async (after) => (await api.request(document, { after })).classes);
}

const detailsDocument = graphql(
  `
    query ($id: ID!) {
      class(id: $id) {
        ...ClassFields
        image
        imageWarning
        imageChoices {
          baseVmid
          name
        }
        baseTemplates {
          vmid
          node
          name
          state
          integrity
          isBaseCopy
          classRevision
          placements {
            node
            nodeState
            status
            integrity
            cloneable
            required
            isOriginal
            vmid
            reasonCode
            reason
          }
        }
        status: machines {
          databaseId
          otherImage
          power
          powerReason
          node: currentNode
          ipAddress
          ipAddressReason
          ipAddressRemedy
          consoleUrl
        }
        failures {
          runId
          code
          message
          guests
          remedy
        }
      }
    }
  `,
  [classFields],
);

/** Loads a class with its failures and the live status of its VMs. */
export async function findClass(api: ApiClient, id: number) {
  const { class: found } = await api.request(detailsDocument, { id: String(id) });
  if (!found)
    throw new CommandFailed('CLASS_NOT_FOUND', `Class ${id} not found. See: template-hub class list`);
  const { status, machines, ...fields } = found;
  const byId = new Map(status.map((item) => [item.databaseId, item]));
  return {
    ...fields,
    machines: machines.map((machine) => ({ ...machine, ...byId.get(machine.databaseId) })),
  };
}

export async function printClass(
  api: ApiClient,
  id: number,
  { json }: ApiOptions,
  context: CliContext,
): Promise<void> {
  const found = await findClass(api, id);
  if (json) writeJson(context.stdout, found);
  else writeBlocks(context, describeClassDetails(found));
}

function countExisting({ machines }: ClassView): number {
  return machines.filter(({ vmid, state }) => vmid !== null && state !== 'MISSING').length;
}

/** Formats classes as a table with totals. */
export function describeClasses(classes: readonly ClassView[]): Block[] {
  if (classes.length === 0) return ['No classes found. Create one with: template-hub class create'];
  const machines = classes.reduce((sum, classView) => sum + countExisting(classView), 0);
  return [
    createTable(
      ['class', 'name', 'teacher', 'owner', 'cluster', 'source', 'state', 'vms', 'created'],
      classes.map(classRow),
      ['created', 'cluster', 'teacher'],
    ),
    `${pluralize(classes.length, 'class', 'classes')}, ${pluralize(machines, 'VM')}`,
  ];
}

function classRow(classView: ClassView): Cell[] {
  return [
    classView.databaseId,
    classView.name,
    classView.teacher,
    classView.owner,
    classView.cluster?.clusterId,
    classView.sourceName ?? classView.sourceVmid,
    formatState(classView.state),
    countExisting(classView),
    toDateCell(classView.createdAt),
  ];
}

/** Formats a class with its base templates and VMs. */
export function describeClassDetails(classView: Awaited<ReturnType<typeof findClass>>): Block[] {
  const baseLines = listBaseLines(classView.baseTemplates, classView);
  const bases = baseLines.map((base): Cell[] => [
    'base',
    null,
    base.name,
    base.vmid,
    base.node,
    base.state && formatState(base.state.code, base.state.label.toLowerCase()),
  ]);
  const machines = classView.machines.map((machine): Cell[] => [
    machine.role.toLowerCase(),
    machine.number,
    machine.name,
    machine.vmid,
    machine.node,
    formatVmState(machine),
    classView.revision > 0 ? formatRevision(machine, classView) : null,
    machine.assignedTo,
    machine.proxmoxUser,
    machine.ipAddress,
  ]);
  const reasons = classView.machines.flatMap(({ powerReason, ipAddressReason, ipAddressRemedy }) =>
    ipAddressRemedy ? `${ipAddressReason}: ${ipAddressRemedy}` : (powerReason ?? []),
  );
  const missing = classView.deletedAt ? 0 : machines.length - countExisting(classView);
  const rows = [...bases, ...machines, ...leftoverRows(classView)];
  return [
    ...describeClasses([classView]).slice(0, 1),
    ...(rows.length > 0
      ? [
          '',
          createTable(
            ['role', 'n', 'name', 'vmid', 'node', 'state', 'revision', 'assigned to', 'user', 'ip address'],
            rows,
            ['user', 'name', 'node'],
          ),
        ]
      : []),
    `${pluralize(countExisting(classView), 'VM')}, ${pluralize(classView.baseTemplates.filter(({ isBaseCopy }) => !isBaseCopy).length, 'base')}${missing > 0 ? `, ${pluralize(missing, 'VM')} to deploy` : ''}`,
    ...describeImages(classView),
    ...describeNextStep(classView),
    ...baseLines.flatMap(({ name, node, reason }) =>
      reason ? [warningLine(`${name} on ${node}: ${reason}`)] : [],
    ),
    ...[...new Set(reasons)].map(warningLine),
    ...classView.failures.flatMap(({ runId, guests, message, remedy }) => [
      warningLine(
        `Run ${runId}${guests.length > 0 ? `, ${pluralize(guests.length, 'guest')}` : ''}: ${message}`,
      ),
      createNote(' ', remedy),
    ]),
    ...leftoverWarnings(classView),
  ];
}

/** Says which image the students have, who has another, and what is left to choose if a request must. */
function describeImages(classView: Awaited<ReturnType<typeof findClass>>): Block[] {
  const { image, imageWarning, imageChoices, machines, baseTemplates } = classView;
  const others = Map.groupBy(machines, ({ otherImage }) => otherImage);
  // A portal clones its students itself, and may delete last week's base.
  const needsNoImage = machines.length === 0 && baseTemplates.some(({ isBaseCopy }) => !isBaseCopy);
  const advice =
    imageChoices.length > 0
      ? `To add or reset students, choose with --base <vmid>: ${imageChoices.map(({ name }) => name).join(', ')}.`
      : 'An administrator must register a base template.';
  return [
    ...(image ? [createNote('Image:', image)] : []),
    ...[...others].flatMap(([name, group]) => {
      const numbers = group.map(({ number }) => number).join(', ');
      const subject = group.length === 1 ? `Student ${numbers} has` : `Students ${numbers} have`;
      return name ? [warningLine(`${subject} ${name}.`)] : [];
    }),
    ...(imageWarning && !needsNoImage ? [warningLine(`${imageWarning} ${advice}`)] : []),
  ];
}

type Machine = ClassView['machines'][number];

function isBehind({ role, revision }: Machine, latest: ClassView): boolean {
  return role === 'STUDENT' && revision !== null && revision < latest.revision;
}

function formatRevision(machine: Machine, classView: ClassView): Cell {
  if (machine.role === 'TEACHER' || machine.revision === null) return null;
  return isBehind(machine, classView)
    ? styled('yellow', `${machine.revision} behind`)
    : String(machine.revision);
}

/** Says how the template, the teacher VM or its latest revision reaches the students who do not have it. */
function describeNextStep(classView: ClassView): Block[] {
  const { databaseId, state, revision, machines } = classView;
  const behind = machines.filter((machine) => isBehind(machine, classView)).length;
  if (classView.deletedAt && state === 'DEGRADED')
    return [
      'The class was deleted, but some of its guests are left.',
      `To remove what can go, run: template-hub class delete ${databaseId}`,
    ];
  if (state === 'DRAFT')
    return [
      `To create all VMs, run: template-hub class deploy ${databaseId}`,
      `For only the teacher VM, run: template-hub class deploy ${databaseId} --teacher-only`,
    ];
  if (state === 'BASES_ONLY') return ['VMs that a portal clones from these bases are not listed here.'];
  if (behind > 0)
    return [
      `${pluralize(behind, 'VM is', 'VMs are')} behind revision ${revision}.`,
      `To update, run: template-hub class reset ${databaseId} <number...>`,
    ];
  return state === 'TEACHER_ONLY' && revision === 0
    ? [
        'Waiting to be published.',
        `Prepare the teacher VM, then run: template-hub class publish ${databaseId}`,
      ]
    : [];
}

/** Names the image and the base templates that the students of a plan are cloned from. */
export function describePlannedBases({ image, bases }: ClassPlanView): string[] {
  const names = bases.map(({ name, vmid }) => `${name} (${vmid ?? 'new'})`);
  const lines = names.map((name) => `  use     base ${name}`);
  return image && !names.includes(image) ? [`  image   ${image}`, ...lines] : lines;
}

/** Formats a class plan with one line per action. */
export function describeClassPlan(plan: ClassPlanView): Block[] {
  const create = plan.create.map((guest) => {
    const cloneType = guest.full ? `full clone, ${formatBytes(guest.bytes)}` : 'linked clone';
    return `  create  ${guest.role.toLowerCase()} ${guest.name ?? ''} on ${guest.node} (${cloneType})`;
  });
  const remove = plan.remove.map((guest) => `  remove  ${guest.vmid} ${guest.name ?? ''} on ${guest.node}`);
  const keep = plan.keep.map(({ vmid, name, node, reason, message }) =>
    createNote('  keep   ', `${vmid} ${name ?? ''} on ${node}: ${reason}: ${message}`),
  );
  const rollBack = plan.rollBack.map(({ vmid, name, node, message }) =>
    createNote('  undo   ', `${vmid} ${name} on ${node}: ${message}`),
  );
  const lines = [
    ...describePlannedBases(plan),
    ...create,
    ...remove,
    ...rollBack,
    ...keep,
    ...plan.warnings.map((warning) => createNote('  warning:', warning)),
  ];
  return lines.length > 0 ? lines : ['  nothing to do'];
}

function formatVmState({ state, power }: { state: string; power?: string | null }): Cell {
  const code = power === 'RUNNING' || power === 'STOPPED' ? power : state;
  return formatState(code, nameVmState(code).toLowerCase());
}
