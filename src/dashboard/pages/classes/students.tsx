import { Download, Monitor, Play, Power, RotateCcw, Users } from 'lucide-preact';
import { useState } from 'preact/hooks';
import { nameVmState } from '../../../domain/state-names.ts';
import { useAction } from '../../actions/action.tsx';
import { downloadFile } from '../../actions/download.ts';
import { DataTable, type Column } from '../../components/data-table.tsx';
import { Menu } from '../../components/menu.tsx';
import { EmptyState } from '../../components/page.tsx';
import { send } from '../../live/client.ts';
import { fail, succeeded } from '../../live/outcome.ts';
import { pluralize } from '../../texts/format.ts';
import type { ClassAction } from './class-actions.ts';
import { csvDocument, type ClassView, type Machine, type MachineStatus } from './documents.ts';
import { formatVms, nameAssignee, wasCreated } from './labels.ts';
import { isStudent, ShutdownSheet, usePower } from './power.tsx';

interface Row extends Machine, Partial<Omit<MachineStatus, 'id' | 'node'>> {
  /** Whether the latest run failed for this VM. */
  readonly hasFailed: boolean;
  /** Whether a student's VM has an older revision than the latest publication. */
  readonly isBehind: boolean;
  /** Such a VM needs no warning, even if most students still have an older image. */
  readonly hasLatestRevision: boolean;
}

/** The dialogs of the class page. */
export type ClassDialog =
  | ClassAction
  | { readonly kind: 'edit' }
  | { readonly kind: 'register' }
  | { readonly kind: 'editStudent'; readonly student: Machine & { readonly number: number } };

interface StudentsProps {
  readonly classView: ClassView;
  readonly canManage: boolean;
  open(dialog: ClassDialog): void;
  readonly refetch: () => Promise<void>;
}

/** Lists the VMs of a class, with actions for one VM, the selected VMs or all VMs. */
export function Students({ classView, canManage, open, refetch }: StudentsProps) {
  const { statuses, error, setPower } = usePower(classView, refetch);
  const { isBusy, run } = useAction();
  const [keys, setKeys] = useState<ReadonlySet<string>>(new Set());
  const [stopping, shutDown] = useState<readonly Machine[]>();
  const failed = new Set(classView.failures.flatMap(({ guests }) => guests));
  const rows: Row[] = [classView.teacherMachine ?? [], classView.students].flat().map((machine) => ({
    ...machine,
    ...statuses.get(machine.id),
    hasFailed: failed.has(machine.name ?? ''),
    isBehind: machine.role === 'STUDENT' && (machine.revision ?? Infinity) < classView.revision,
    hasLatestRevision: classView.revision > 0 && machine.revision === classView.revision,
  }));
  const controls: Controls = {
    open,
    shutDown,
    start: (machines) => void run(() => setPower('START', machines)),
  };
  const actions: Column<Row> = {
    name: 'Actions',
    isActions: true,
    render: (row) => <RowActions row={row} controls={canManage ? controls : undefined} />,
  };
  const selection = {
    keys,
    change: setKeys,
    getLabel: (row: Row) => `Select ${nameAssignee(row)}`,
    canSelect: isAddressable,
  };
  return (
    <div class="class-students">
      {error && <p class="notice warn">Cannot update the power states and IP addresses: {error.message}</p>}
      <Notices rows={rows} revision={classView.revision} />
      <DataTable
        label="Students"
        rows={rows}
        columns={
          classView.revision > 0
            ? [...columns.toSpliced(3, 0, revisionColumn), actions]
            : [...columns, actions]
        }
        getKey={({ id }) => id}
        hasFilter
        selection={canManage ? selection : undefined}
        toolbar={
          <fieldset class="actions" disabled={isBusy}>
            {canManage && <BulkActions rows={rows} keys={keys} controls={controls} />}
            <button type="button" onClick={() => void run(() => exportCsv(classView))}>
              <Download /> Export CSV
            </button>
          </fieldset>
        }
        empty={
          <EmptyState
            icon={Users}
            title={classView.deletedAt === null ? 'No student VMs yet' : 'No student VMs are left'}
            docs="guides/classes.md"
          />
        }
      />
      {stopping && (
        <ShutdownSheet
          machines={stopping}
          current={rows}
          setPower={setPower}
          onClose={() => shutDown(undefined)}
        />
      )}
    </div>
  );
}

/** Explains which VMs are behind the latest revision, and why a VM has no power state or IP address. */
function Notices({ rows, revision }: { rows: readonly Row[]; revision: number }) {
  const behind = rows.filter(({ isBehind }) => isBehind).length;
  const reasons = new Set(rows.flatMap(({ powerReason }) => powerReason ?? []));
  const remedies = new Set(rows.flatMap(({ ipAddressRemedy }) => ipAddressRemedy ?? []));
  return (
    <>
      {behind > 0 && (
        <p class="notice">
          {pluralize(behind, 'student VM is', 'student VMs are')} behind revision {revision}. A VM gets the
          latest revision when it is reset.
        </p>
      )}
      {[...reasons, ...remedies].map((reason) => (
        <p key={reason} class={reasons.has(reason) ? 'notice warn' : 'notice'}>
          {reason}
        </p>
      ))}
    </>
  );
}

// The value includes "behind" so that the filter finds these VMs.
const formatRevision = ({ role, revision, isBehind }: Row) =>
  role === 'TEACHER' || revision === null ? null : `Revision ${revision}${isBehind ? ', behind' : ''}`;

const revisionColumn: Column<Row> = {
  name: 'Revision',
  value: formatRevision,
  render: (row) => <span class={row.isBehind ? 'tag warn' : undefined}>{formatRevision(row)}</span>,
};

const columns: readonly Column<Row>[] = [
  {
    name: 'Student',
    value: (row) => `${nameAssignee(row)} ${row.proxmoxUser ?? ''} ${row.otherImage ?? ''}`,
    render: (row) => (
      <>
        {nameAssignee(row)}
        {row.proxmoxUser && <small class="minor">{row.proxmoxUser}</small>}
        {row.otherImage && !row.hasLatestRevision && <small class="other-image">Has {row.otherImage}</small>}
      </>
    ),
  },
  // The server's messages name a student by this number.
  { name: 'No.', value: ({ number }) => number, isNumeric: true },
  {
    name: 'Status',
    value: (row) => nameVmState(findVmState(row)),
    render: (row) => {
      const state = findVmState(row);
      return <span class={`tag ${vmStateColors[state] ?? ''}`}>{nameVmState(state)}</span>;
    },
  },
  { name: 'VMID', value: ({ vmid }) => vmid, isNumeric: true },
  { name: 'VM', value: ({ name, node }) => (name && node ? `${name} on ${node}` : name), isMinor: true },
  {
    name: 'IP address',
    value: ({ ipAddress }) => ipAddress,
    render: ({ ipAddress, ipAddressReason }) => ipAddress ?? <small>{ipAddressReason}</small>,
  },
];

type VmState = Machine['state'] | MachineStatus['power'] | 'FAILED';

const vmStateColors: Partial<Record<VmState, string>> = {
  UNKNOWN: 'warn',
  MISSING: 'warn',
  FAILED: 'bad',
};

function findVmState({ state, power, powerReason, hasFailed }: Row): VmState {
  // An unknown state without a reason was read before the VM existed.
  if (state === 'PRESENT') return power && (power !== 'UNKNOWN' || powerReason) ? power : state;
  return hasFailed ? 'FAILED' : state;
}

function isAddressable(machine: Machine): boolean {
  return machine.role === 'TEACHER' || isStudent(machine);
}

function canSetPower(machine: Machine): boolean {
  return machine.state === 'PRESENT' && isAddressable(machine);
}

interface Controls extends Pick<StudentsProps, 'open'> {
  start(machines: readonly Machine[]): void;
  shutDown(machines: readonly Machine[]): void;
}

interface BulkActionsProps {
  readonly rows: readonly Row[];
  /** IDs of the selected rows. Without a selection, power actions apply to all VMs and a reset to all students. */
  readonly keys: ReadonlySet<string>;
  readonly controls: Controls;
}

function BulkActions({ rows, keys, controls: { start, shutDown, open } }: BulkActionsProps) {
  const selected: Machine[] = rows.filter(({ id }) => keys.has(id));
  const isAll = selected.length === 0;
  const targets = (isAll ? rows : selected).filter(canSetPower);
  const resets = (isAll ? rows.filter((row) => isStudent(row)) : selected).filter(wasCreated);
  return (
    <>
      <button type="button" disabled={targets.length === 0} onClick={() => start(targets)}>
        <Play /> {isAll ? 'Start all' : `Start ${formatVms(targets.length)}`}
      </button>
      <button type="button" disabled={targets.length === 0} onClick={() => shutDown(targets)}>
        <Power /> {isAll ? 'Shut down all' : `Shut down ${formatVms(targets.length)}`}
      </button>
      <button
        type="button"
        class="danger"
        disabled={resets.length === 0}
        onClick={() => open({ ...toReset(resets), all: isAll })}
      >
        <RotateCcw /> {isAll ? 'Reset all students' : `Reset ${formatVms(resets.length)}`}
      </button>
    </>
  );
}

function toReset(machines: readonly Machine[]): ClassAction {
  const numbers = machines.filter(isStudent).map(({ number }) => number);
  return { kind: 'reset', numbers, teacher: machines.some(({ role }) => role === 'TEACHER') };
}

function RowActions({ row, controls }: { row: Row; controls: Controls | undefined }) {
  const name = nameAssignee(row);
  return (
    <div class="actions">
      {row.consoleUrl && (
        <a
          class="button"
          href={row.consoleUrl}
          target="_blank"
          rel="noreferrer"
          aria-label={`Console of ${name}`}
        >
          <Monitor /> <span class="minor">Console</span>
        </a>
      )}
      {controls && <Menu label={`Actions for ${name}`} items={listMenuItems(row, controls)} />}
    </div>
  );
}

function listMenuItems(row: Row, { start, shutDown, open }: Controls) {
  const power = [
    canSetPower(row) && row.power !== 'RUNNING' && { label: 'Start VM', select: () => start([row]) },
    canSetPower(row) && row.power !== 'STOPPED' && { label: 'Shut down VM', select: () => shutDown([row]) },
  ];
  const reset = isAddressable(row) &&
    wasCreated(row) && { label: 'Reset VM', isDestructive: true, select: () => open(toReset([row])) };
  if (!isStudent(row)) return [...power, reset];
  return [
    ...power,
    { label: 'Edit student', select: () => open({ kind: 'editStudent', student: row }) },
    reset,
    {
      label: 'Remove student',
      isDestructive: true,
      select: () => open({ kind: 'remove', numbers: [row.number] }),
    },
  ];
}

async function exportCsv({ databaseId, name }: ClassView) {
  const { class: found } = await send(csvDocument, { id: String(databaseId) });
  if (!found) return fail('Class not found');
  downloadFile(`${name}.csv`, found.csv);
  return succeeded;
}
