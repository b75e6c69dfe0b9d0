import { useState } from 'preact/hooks';
import { CheckField } from '../../actions/fields.tsx';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { Lines } from '../../components/plan-lines.tsx';
import { mutate } from '../../live/client.ts';
import { classDialogTexts, classPlanTexts, classTexts as texts } from '../../texts/classes.ts';
import { formatBytes } from '../../texts/format.ts';
import { planTexts } from '../../texts/plan.ts';
import { parseStudents } from './class-form.ts';
import {
  addDocument,
  deleteDocument,
  deployDocument,
  removeDocument,
  resetDocument,
  type ClassPlan,
  type ClassView,
} from './documents.ts';
import { RosterField } from './roster-field.tsx';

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

/** Renders the dialog for deploying or deleting a class, or for adding, resetting or removing students. */
export function ClassSheet({ classView, action, onClose }: ClassSheetProps) {
  const { kind, numbers = [] } = action;
  const [options, setOptions] = useState<Options>({
    students: '',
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
      label={texts[name]}
      value={options[name]}
      change={(value) => setOptions({ ...options, [name]: value })}
    />
  );
  return (
    <ActionSheet<ClassPlan | null>
      {...classDialogTexts[kind](students.map(texts.assignee))}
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
        <RosterField value={options.students} change={(text) => setOptions({ ...options, students: text })} />
      )}
      {kind === 'reset' && renderOption('refreshBase')}
      {kind === 'deploy' && !classView.allowFullClones && renderOption('allowFullClones')}
    </ActionSheet>
  );
}

interface Options {
  readonly students: string;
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
  { students, refreshBase, allowFullClones }: Options,
) {
  if (kind === 'deploy')
    return mutate(deployDocument, { ...base, allowFullClones: allowFullClones || undefined });
  if (kind === 'add') return mutate(addDocument, { ...base, ...parseStudents(students) });
  if (kind === 'delete') return mutate(deleteDocument, { ...base, confirm });
  const input = { ...base, confirm, numbers: [...numbers] };
  return kind === 'remove' ? mutate(removeDocument, input) : mutate(resetDocument, { ...input, refreshBase });
}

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
  const formatGuest = ({ name, node, vmid }: (typeof remove)[number]) => planTexts.replica(name, node, vmid);
  return (
    <>
      {plan.create.length + remove.length + rollBack.length === 0 && <p>{classPlanTexts.noChanges}</p>}
      {reset.length > 0 && <p>{classPlanTexts.reset(reset.length)}</p>}
      <Lines items={reset.map(formatGuest)} />
      {create.length > 0 && <p>{classPlanTexts.create(create.length, formatBytes(bytes))}</p>}
      <Lines items={create.map(({ role, name, node }) => classPlanTexts.creation(role, name, node))} />
      {remove.length > 0 && <p>{classPlanTexts.remove(remove.length)}</p>}
      <Lines items={remove.map(formatGuest)} />
      {keep.length > 0 && <p>{classPlanTexts.keep(keep.length)}</p>}
      <Lines
        items={keep.map(({ name, vmid, message }) => classPlanTexts.kept(name ?? String(vmid), message))}
      />
      {rollBack.length > 0 && <p>{classPlanTexts.rollBack(rollBack.length)}</p>}
      <Lines items={rollBack.map(formatGuest)} />
      {warnings.map((warning) => (
        <p key={warning} class="notice warn">
          {warning}
        </p>
      ))}
    </>
  );
}
