import { useRef, useState } from 'preact/hooks';
import { CheckField, SelectField } from '../../actions/fields.tsx';
import { ActionSheet, findNameToConfirm, type ActionRequest } from '../../actions/sheets.tsx';
import { formatGuest, Lines } from '../../components/plan-lines.tsx';
import { mutate } from '../../live/client.ts';
import { combineOutcomes, fail, hasFailed, succeeded } from '../../live/outcome.ts';
import { formatBytes, pluralize } from '../../texts/format.ts';
import { wordClassAction, type ClassAction } from './class-actions.ts';
import { classFieldTexts, parseStudents } from './class-form.ts';
import {
  addDocument,
  deleteDocument,
  deployDocument,
  publishDocument,
  removeDocument,
  resetDocument,
  type ClassPlan,
  type ClassView,
  type PlannedClass,
} from './documents.ts';
import { isUndeployed } from './labels.ts';
import { RosterField, type RosterValue } from './roster-field.tsx';

interface ClassSheetProps {
  readonly classView: ClassView;
  readonly action: ClassAction;
  /** Reloads the class. */
  readonly refetch: () => Promise<void>;
  onClose(): void;
}

const optionLabels = {
  allowFullClones: classFieldTexts.allowFullClones[0],
  refreshBase: 'Use the current contents of the source template',
};

interface ClassPreview {
  readonly plan: ClassPlan;
  readonly planned: PlannedClass;
}

/** Renders the dialog for deploying or deleting a class, or for adding, resetting or removing students. */
export function ClassSheet({ classView, action, refetch, onClose }: ClassSheetProps) {
  const { kind, numbers = [] } = action;
  const [options, setOptions] = useState<Options>({
    students: '',
    rosterOptions: {},
    base: '',
    refreshBase: false,
    allowFullClones: false,
  });
  // A finished run makes the preview obsolete. An unanswered request must keep its idempotency key, however.
  const preview = useRef<{ afterRun?: string; isSent?: boolean }>({}).current;
  if (!preview.isSent) preview.afterRun = classView.runs.find(({ outcome }) => outcome !== null)?.id;
  const submit = async (
    { dryRun, idempotencyKey, confirm, expectedDigest }: ActionRequest,
    confirmed?: ClassPreview,
  ) => {
    if (kind === 'add' && !options.students.trim()) return { ...succeeded, plan: null };
    if (kind === 'add' && (parseStudents(options.students).count ?? 1) < 1)
      return { ...fail('must be a roster, or a number of at least 1', 'roster'), plan: null };
    const input = {
      classId: classView.databaseId,
      dryRun,
      // The dialog itself is the confirmation. `nameToConfirm` decides when the name must also be typed.
      confirm: kind === 'publish' || kind === 'reset' ? confirmed?.planned.name : confirm,
      idempotencyKey,
      expectedDigest,
    };
    preview.isSent = !dryRun;
    const payload = await request(action, input, options);
    if (!dryRun) preview.isSent = false;
    // The request has scanned the cluster, and may have found that other images are left to choose from.
    if (hasFailed(payload)) void refetch();
    // The warning about the login is added once, when the VMs are created that need the password.
    const first = { warnings: isUndeployed(classView) ? payload.plan?.warnings : [] };
    const { plan, class: planned, digest } = payload;
    return { ...combineOutcomes(payload, first), plan: plan && planned && { plan, planned }, digest };
  };
  const renderOption = (name: 'refreshBase' | 'allowFullClones') => (
    <CheckField
      name={name}
      label={optionLabels[name]}
      value={options[name]}
      change={(value) => setOptions({ ...options, [name]: value })}
    />
  );
  const { imageChoices, imageWarning } = classView;
  const hasChoice = imageChoices.length > (imageWarning ? 0 : 1);
  const clonesStudents = kind === 'deploy' || kind === 'add' || (kind === 'reset' && numbers.length > 0);
  const baseLabels = Object.fromEntries(imageChoices.map(({ baseVmid, name }) => [baseVmid, name]));
  return (
    <ActionSheet<ClassPreview>
      {...wordClassAction(action, classView)}
      word={({ planned, plan }) => wordClassAction(action, planned, plan)}
      inputs={[options, preview.afterRun]}
      submit={submit}
      hasWork={() => true}
      nameToConfirm={({ plan, planned }) =>
        kind === 'delete' ? planned.name : findNameToConfirm(plan.remove.length, planned.name)
      }
      describe={({ plan }) => <ClassPlanLines plan={plan} />}
      onClose={onClose}
    >
      {kind === 'add' && (
        <RosterField value={options} change={(roster) => setOptions({ ...options, ...roster })} />
      )}
      {kind === 'add' && isUndeployed(classView) && classView.hasTeacherMachine && (
        <p class="notice warn">This deploys all VMs. To prepare the teacher VM, deploy it first.</p>
      )}
      {kind === 'deployTeacher' && <p>The student VMs are created when you publish the teacher VM.</p>}
      {kind === 'publish' && <p>Existing student VMs keep their contents until you reset them.</p>}
      {(clonesStudents || (kind === 'reset' && classView.revision > 0)) && hasChoice && (
        <SelectField<string>
          name="baseVmid"
          label="Base template"
          labels={{ ...baseLabels, '': 'Not chosen' }}
          value={options.base}
          change={(base) => setOptions({ ...options, base })}
        />
      )}
      {kind === 'reset' && classView.revision === 0 && renderOption('refreshBase')}
      {kind === 'deploy' && !classView.allowFullClones && renderOption('allowFullClones')}
    </ActionSheet>
  );
}

interface Options extends RosterValue {
  /** The VMID of the chosen base template, or the empty string. */
  readonly base: string;
  readonly refreshBase: boolean;
  readonly allowFullClones: boolean;
}

interface ClassRequest {
  readonly classId: number;
  readonly dryRun: boolean;
  readonly idempotencyKey: string | null;
  readonly confirm?: string;
  readonly expectedDigest?: string | null;
}

function request(
  { kind, numbers = [], all, teacher }: ClassAction,
  { confirm, ...base }: ClassRequest,
  { students, rosterOptions, base: chosen, refreshBase, allowFullClones }: Options,
) {
  const baseVmid = chosen ? Number(chosen) : undefined;
  if (kind === 'deploy')
    return mutate(deployDocument, { ...base, baseVmid, allowFullClones: allowFullClones || undefined });
  if (kind === 'deployTeacher') return mutate(deployDocument, { ...base, teacherOnly: true });
  if (kind === 'publish') return mutate(publishDocument, { ...base, confirm });
  if (kind === 'add')
    return mutate(addDocument, { ...base, baseVmid, ...parseStudents(students), rosterOptions });
  if (kind === 'delete') return mutate(deleteDocument, { ...base, confirm });
  const input = { ...base, confirm, numbers: all ? [] : [...numbers] };
  return kind === 'remove'
    ? mutate(removeDocument, input)
    : mutate(resetDocument, { ...input, all, teacher, baseVmid, refreshBase });
}

const roleLabels: Readonly<Record<ClassPlan['create'][number]['role'], string>> = {
  BASE: 'base template',
  TEACHER: 'teacher VM',
  STUDENT: 'student VM',
};

/** Lists the guests that a class operation would reset, create, remove or keep. */
export function ClassPlanLines({ plan }: { plan: ClassPlan }) {
  const { rollBack } = plan;
  const keep = plan.keep.filter(({ reason }) => reason !== 'ALREADY_GONE');
  // A reset is planned as the removal and creation of the same VM.
  const reset = plan.remove.filter(({ name }) =>
    plan.create.some((guest) => guest.role !== 'BASE' && guest.name === name),
  );
  const remove = plan.remove.filter((guest) => !reset.includes(guest));
  const create = plan.create.filter(({ name }) => !reset.some((guest) => guest.name === name));
  const bytes = create.reduce((sum, guest) => sum + Number(guest.bytes), 0);
  return (
    <>
      {plan.create.length + remove.length + rollBack.length === 0 && (
        <p>No guests would be created or removed.</p>
      )}
      {plan.image && <p>The student VMs would be cloned from {plan.image}.</p>}
      {reset.length > 0 && <p>{pluralize(reset.length, 'VM')} would be reset:</p>}
      <Lines items={reset.map(formatGuest)} />
      {create.length > 0 && (
        <p>
          {pluralize(create.length, 'guest')} would be created
          {bytes > 0 && ` (${formatBytes(bytes)} to copy)`}:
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
    </>
  );
}
