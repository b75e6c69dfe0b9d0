import { useState } from 'preact/hooks';
import { CheckField } from '../../actions/fields.tsx';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { formatGuest, Lines } from '../../components/plan-lines.tsx';
import { mutate } from '../../live/client.ts';
import { formatBytes, pluralize } from '../../texts/format.ts';
import { classFieldTexts, parseStudents } from './class-form.ts';
import {
  addDocument,
  deleteDocument,
  deployDocument,
  removeDocument,
  resetDocument,
  type ClassPlan,
  type ClassView,
} from './documents.ts';
import { formatVms, nameAssignee } from './labels.ts';
import { RosterField, type RosterValue } from './roster-field.tsx';

export interface ClassAction {
  readonly kind: 'deploy' | 'add' | 'reset' | 'remove' | 'delete';
  /** Numbers of the students to reset or remove. */
  readonly numbers?: readonly number[];
}

interface ClassSheetProps {
  readonly classView: ClassView;
  readonly action: ClassAction;
  onClose(): void;
}

/** Maximum number of guests that a user can remove without typing the class name to confirm. */
const confirmationThreshold = 5;

const optionLabels = {
  allowFullClones: classFieldTexts.allowFullClones[0],
  refreshBase: 'Use the current contents of the source template',
};

/** Texts of the class dialogs. The argument lists the names of the affected students. */
const classDialogTexts = {
  deploy: () => ({ title: 'Deploy class', start: 'Deploy', success: 'Deployment requested.' }),
  add: () => ({ title: 'Add students', start: 'Add students', success: 'Students added.' }),
  reset: (names: readonly string[]) => ({
    title: names.length === 1 ? `Reset the VM of ${names[0]}` : `Reset ${formatVms(names.length)}`,
    start: `Reset ${formatVms(names.length)}`,
    warning: `All data on ${names.length === 1 ? 'this VM' : 'these VMs'} will be deleted, including snapshots. The VMID, MAC address and permissions are kept.`,
    success: 'Reset started.',
  }),
  remove: (names: readonly string[]) => ({
    title: `Remove ${names.join(', ')}`,
    start: 'Remove student and delete VM',
    warning: 'The student’s VM and all data on it will be deleted.',
    success: 'Removal requested.',
  }),
  delete: () => ({
    title: 'Delete class',
    start: 'Delete class and VMs',
    warning: 'The student VMs, the teacher VM and the base templates will be deleted with all their data.',
    success: 'Deletion requested.',
  }),
};

/** Renders the dialog for deploying or deleting a class, or for adding, resetting or removing students. */
export function ClassSheet({ classView, action, onClose }: ClassSheetProps) {
  const { kind, numbers = [] } = action;
  const [options, setOptions] = useState<Options>({
    students: '',
    rosterOptions: {},
    refreshBase: false,
    allowFullClones: false,
  });
  const students = classView.students.filter(({ number }) => number !== null && numbers.includes(number));
  const submit = async ({ dryRun, idempotencyKey, confirm }: ActionRequest) => {
    if (kind === 'add' && !options.students.trim()) return { plan: null, userErrors: [] };
    const input = {
      id: classView.id,
      dryRun,
      confirm,
      idempotencyKey: dryRun ? null : idempotencyKey,
    };
    const { plan, run, userErrors } = await request(action, input, options);
    return { plan, userErrors, runNumber: run?.databaseId };
  };
  const renderOption = (name: 'refreshBase' | 'allowFullClones') => (
    <CheckField
      name={name}
      label={optionLabels[name]}
      value={options[name]}
      change={(value) => setOptions({ ...options, [name]: value })}
    />
  );
  return (
    <ActionSheet<ClassPlan | null>
      {...classDialogTexts[kind](students.map(nameAssignee))}
      inputs={[options]}
      submit={submit}
      hasWork={(plan) => plan !== null}
      nameToConfirm={(plan) =>
        kind === 'delete' || (plan && plan.remove.length > confirmationThreshold) ? classView.name : undefined
      }
      describe={(plan) => plan && <ClassPlanLines plan={plan} />}
      onClose={onClose}
    >
      {kind === 'add' && (
        <RosterField value={options} change={(roster) => setOptions({ ...options, ...roster })} />
      )}
      {kind === 'reset' && renderOption('refreshBase')}
      {kind === 'deploy' && !classView.allowFullClones && renderOption('allowFullClones')}
    </ActionSheet>
  );
}

interface Options extends RosterValue {
  readonly refreshBase: boolean;
  readonly allowFullClones: boolean;
}

interface ClassRequest {
  readonly id: string;
  readonly dryRun: boolean;
  readonly idempotencyKey: string | null;
  readonly confirm?: string;
}

function request(
  { kind, numbers = [] }: ClassAction,
  { confirm, ...base }: ClassRequest,
  { students, rosterOptions, refreshBase, allowFullClones }: Options,
) {
  if (kind === 'deploy')
    return mutate(deployDocument, { ...base, allowFullClones: allowFullClones || undefined });
  if (kind === 'add') return mutate(addDocument, { ...base, ...parseStudents(students), rosterOptions });
  if (kind === 'delete') return mutate(deleteDocument, { ...base, confirm });
  const input = { ...base, confirm, numbers: [...numbers] };
  return kind === 'remove' ? mutate(removeDocument, input) : mutate(resetDocument, { ...input, refreshBase });
}

const roleLabels: Readonly<Record<ClassPlan['create'][number]['role'], string>> = {
  BASE: 'base template',
  TEACHER: 'teacher VM',
  STUDENT: 'student VM',
};

/** Lists the guests that a class operation would reset, create, remove or keep. */
export function ClassPlanLines({ plan }: { plan: ClassPlan }) {
  const { keep, rollBack, warnings } = plan;
  // A reset is planned as the removal and creation of the same student VM.
  const reset = plan.remove.filter(({ name }) =>
    plan.create.some((guest) => guest.role === 'STUDENT' && guest.name === name),
  );
  const remove = plan.remove.filter((guest) => !reset.includes(guest));
  const create = plan.create.filter(({ name }) => !reset.some((guest) => guest.name === name));
  const bytes = create.reduce((sum, guest) => sum + Number(guest.bytes), 0);
  return (
    <>
      {plan.create.length + remove.length + rollBack.length === 0 && (
        <p>No guests would be created or removed.</p>
      )}
      {reset.length > 0 && <p>{pluralize(reset.length, 'VM')} would be reset:</p>}
      <Lines items={reset.map(formatGuest)} />
      {create.length > 0 && (
        <p>
          {pluralize(create.length, 'guest')} would be created ({formatBytes(bytes)} to copy):
        </p>
      )}
      <Lines items={create.map(({ role, name, node }) => `${name} on ${node}, ${roleLabels[role]}`)} />
      {remove.length > 0 && <p>{pluralize(remove.length, 'guest')} would be removed:</p>}
      <Lines items={remove.map(formatGuest)} />
      {keep.length > 0 && <p>{pluralize(keep.length, 'guest')} would be kept:</p>}
      <Lines items={keep.map(({ name, vmid, message }) => `${name ?? vmid}: ${message}`)} />
      {rollBack.length > 0 && (
        <p>{pluralize(rollBack.length, 'partially created guest')} would be deleted:</p>
      )}
      <Lines items={rollBack.map(formatGuest)} />
      {warnings.map((warning) => (
        <p key={warning} class="notice warn">
          {warning}
        </p>
      ))}
    </>
  );
}
