import { useEffect, useState } from 'preact/hooks';
import { Checkbox } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { Lines } from '../../components/plan-lines.tsx';
import { mutate } from '../../live/client.ts';
import { isSignedOut } from '../../live/connection.ts';
import { combineOutcomes, fail, isStale, type Outcome } from '../../live/outcome.ts';
import { useQuery } from '../../live/queries.ts';
import { pluralize } from '../../texts/format.ts';
import { powerDocument, statusDocument, type ClassView, type Machine } from './documents.ts';
import { formatVms, nameAssignee } from './labels.ts';

/** The polling interval for VM status. Power changes made directly in Proxmox emit no activity event. */
const pollIntervalMs = 10_000;

const successMessages = {
  START: (count: number) => `${formatVms(count)} started.`,
  SHUTDOWN: (count: number) => `${formatVms(count)} shut down.`,
  STOP: (count: number) => `${formatVms(count)} powered off.`,
};

/**
 * Returns the live status of a class's VMs by machine ID, and a function that changes their power state. The
 * status has its own query, so that a slow cluster does not delay the page.
 */
export function usePower(
  { id, databaseId: classId, runs, state, imageWarning }: ClassView,
  refetchClass: () => Promise<void>,
) {
  const { data, error, refetch } = useQuery(statusDocument, { id }, { kinds: [] });
  useEffect(() => {
    void refetch();
    const timer = setInterval(() => document.hidden || isSignedOut.peek() || void refetch(), pollIntervalMs);
    return () => clearInterval(timer);
  }, [refetch, runs[0]?.finishedAt]);
  // Teachers get no event when a node goes offline or a VM or base is deleted.
  useEffect(() => {
    const polled = data?.class;
    if (polled && (polled.state !== state || polled.imageWarning !== imageWarning)) void refetchClass();
  }, [data]);

  const setPower = async (
    action: keyof typeof successMessages,
    machines: readonly Machine[],
  ): Promise<Outcome> => {
    const students = machines.filter(isStudent);
    const numbers = students.map(({ number }) => number);
    const expectedNames = students.map(({ assignedTo }) => assignedTo ?? '');
    const teacher = machines.some(({ role }) => role === 'TEACHER');
    const input = { classId, action, teacher, numbers: numbers.length > 0 ? numbers : null, expectedNames };
    const payload = await mutate(powerDocument, input);
    const { results } = payload;
    void refetch();
    const failed = results.filter(({ outcome }) => outcome === 'FAILED');
    const failures = [...Map.groupBy(failed, ({ message }) => message)].map(([message, group]) =>
      fail(
        `${group.map(({ machine }) => nameAssignee(machine)).join(', ')}: ${message ?? 'The Proxmox task failed.'}`,
      ),
    );
    const pending = results.filter(({ outcome }) => outcome === 'PENDING').length;
    const message =
      pending > 0
        ? `The action is still in progress for ${pluralize(pending, 'VM')}.`
        : successMessages[action](results.length);
    return combineOutcomes(payload, ...failures, { message });
  };
  return { statuses: new Map(data?.class?.machines.map((status) => [status.id, status])), error, setPower };
}

/** Returns whether a VM can be addressed by a student number. */
export function isStudent(machine: Machine): machine is Machine & { number: number } {
  return machine.role === 'STUDENT' && machine.number !== null;
}

interface ShutdownSheetProps extends Pick<ReturnType<typeof usePower>, 'setPower'> {
  readonly machines: readonly Machine[];
  /** The class's VMs as they are now. The dialog takes their names only after a refusal. */
  readonly current: readonly Machine[];
  onClose(): void;
}

export function ShutdownSheet({ machines: selected, current, setPower, onClose }: ShutdownSheetProps) {
  const [isRefused, setRefused] = useState(false);
  const machines = isRefused ? current.filter(({ id }) => selected.some((vm) => vm.id === id)) : selected;
  const [isForced, setForced] = useState(false);
  const label = isForced
    ? `Power off ${formatVms(machines.length)}`
    : `Shut down ${formatVms(machines.length)}`;
  const submit = async () => {
    const outcome = await setPower(isForced ? 'STOP' : 'SHUTDOWN', machines);
    if (isStale(outcome)) setRefused(true);
    return outcome;
  };
  return (
    <FormSheet
      title={label}
      start={label}
      warning={isForced ? 'Data that has not been written to disk will be lost.' : undefined}
      isIncomplete={machines.length === 0}
      action={submit}
      onClose={onClose}
    >
      <p>Open sessions will end. Saved files are kept.</p>
      <Lines items={machines.map(nameAssignee)} />
      <Checkbox
        label="Power off immediately, without waiting for the operating system"
        value={isForced}
        change={setForced}
      />
    </FormSheet>
  );
}
