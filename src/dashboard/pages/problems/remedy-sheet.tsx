import { parse } from '@0no-co/graphql.web';
import type { ComponentChildren } from 'preact';
import { ActionSheet, FormSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { mutate } from '../../live/client.ts';
import { mutation } from '../../live/graphql.ts';
import { hasFailed } from '../../live/outcome.ts';
import { refetchAll } from '../../live/queries.ts';
import { RecoverSheet } from '../templates/recover-sheet.tsx';
import { createRemoval, describeRemoval, hasRemovals } from '../templates/replica-sheets.tsx';
import { TemplateSheet } from '../templates/template-sheet.tsx';

interface RemedySheetProps {
  /** The name of the mutation. */
  readonly name: string;
  readonly input: Readonly<Record<string, unknown>>;
  readonly title: string;
  readonly start: string;
  readonly success: string;
  readonly isDestructive: boolean;
  readonly children: ComponentChildren;
  onClose(): void;
}

/** What the dry runs of remedies return. */
interface RemedyPlan {
  readonly digest?: string | null;
  readonly moved?: { readonly channel: string; readonly toVersion: string } | null;
}

const planFields: Readonly<Partial<Record<string, string>>> = {
  approveRemovals: 'digest',
  rollbackChannel: 'digest moved { channel toVersion }',
};

/** Runs a mutation by name, and then reloads the page's data. Every input type is named after its mutation. */
export async function execute(name: string, input: Readonly<Record<string, unknown>>) {
  const document = parse(mutation(name, planFields[name] ?? '__typename'));
  const outcome = await mutate<RemedyPlan, unknown>(document, input);
  if (!input['dryRun']) refetchAll();
  return outcome;
}

/** Renders the dialog that confirms a remedy's mutation. */
export function RemedySheet(props: RemedySheetProps) {
  const { name, input, onClose } = props;
  if (name === 'recoverTemplate') {
    const suggestion = { ...input, name: String(input['name']) };
    return <RecoverSheet clusterId={String(input['clusterId'])} suggestion={suggestion} onClose={onClose} />;
  }
  if (name === 'adoptTemplate' || name === 'discardTemplateEdits') return <TemplateRemedySheet {...props} />;
  if (name === 'removeReplicas') return <RemovalRemedySheet {...props} />;
  if (name in planFields) return <PlannedRemedySheet {...props} />;
  return <FormSheet {...props} action={() => execute(name, input)} />;
}

function TemplateRemedySheet({ name, input, ...sheet }: RemedySheetProps) {
  return (
    <TemplateSheet
      {...sheet}
      template={{ clusterId: String(input['clusterId']), vmid: Number(input['vmid']) }}
      action={(expectedDigest) => execute(name, { ...input, expectedDigest })}
    />
  );
}

function RemovalRemedySheet({ input, ...sheet }: RemedySheetProps) {
  const vmids = [input['vmids']].flat().map(Number);
  const submit = createRemoval({ clusterId: String(input['clusterId']), selection: { vmids } }, false);
  return <ActionSheet {...sheet} submit={submit} hasWork={hasRemovals} describe={describeRemoval} />;
}

function PlannedRemedySheet({ name, input, ...sheet }: RemedySheetProps) {
  const submit = async ({ dryRun, expectedDigest }: ActionRequest) => {
    const payload = await execute(name, { ...input, dryRun, expectedDigest });
    return { ...payload, plan: hasFailed(payload) ? null : payload };
  };
  const describe = ({ moved }: RemedyPlan) =>
    moved && <p>{`The channel ${moved.channel} returns to version ${moved.toVersion}.`}</p>;
  return <ActionSheet<RemedyPlan> {...sheet} submit={submit} describe={describe} />;
}
