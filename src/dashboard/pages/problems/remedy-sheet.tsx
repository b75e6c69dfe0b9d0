import { parse } from '@0no-co/graphql.web';
import type { ComponentChildren } from 'preact';
import { ActionSheet, FormSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { mutate } from '../../live/client.ts';
import { mutation } from '../../live/graphql.ts';
import { hasFailed } from '../../live/outcome.ts';
import { refetchAll } from '../../live/queries.ts';
import { AdoptionSheet } from '../templates/adopt-sheet.tsx';
import { DiscardEditsSheet } from '../templates/discard-edits-sheet.tsx';
import { RecoverSheet } from '../templates/recover-sheet.tsx';
import { RemovalSheet } from '../templates/replica-sheets.tsx';
import { ApprovalSheet } from './pending-removals.tsx';

interface RemedySheetProps {
  /** The name of the mutation. */
  readonly name: string;
  readonly input: Readonly<Record<string, unknown>>;
  readonly title: string;
  readonly start: string;
  readonly success: string;
  readonly isDestructive: boolean;
  /** The summary of the problem. */
  readonly summary: string;
  readonly caution: string | null;
  onClose(): void;
}

/** What the dry runs of remedies return. */
interface RemedyPlan {
  readonly digest?: string | null;
  readonly moved?: { readonly channel: string; readonly toVersion: string } | null;
}

const planFields: Readonly<Partial<Record<string, string>>> = {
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
export function RemedySheet({ summary, caution, ...props }: RemedySheetProps) {
  const { name, input, onClose } = props;
  const clusterId = String(input['clusterId']);
  const vmids = [input['vmids']].flat().map(Number);
  const guest = { clusterId, vmid: Number(input['vmid']), onClose };
  if (name === 'discardTemplateEdits') return <DiscardEditsSheet {...guest} />;
  if (name === 'recoverTemplate') {
    const suggestion = { ...input, name: String(input['name']) };
    return <RecoverSheet clusterId={clusterId} suggestion={suggestion} onClose={onClose} />;
  }
  // These previews have their own caution, which is newer than the remedy's.
  if (name === 'approveRemovals')
    return <ApprovalSheet clusterId={clusterId} vmids={vmids} onClose={onClose} />;
  if (name === 'removeReplicas')
    return (
      <RemovalSheet {...props} clusterId={clusterId} selection={{ vmids }} success="Removal started.">
        <p>{summary}</p>
      </RemovalSheet>
    );
  const children = (
    <>
      <p>{summary}</p>
      {caution !== null && <p class={props.isDestructive ? 'notice bad' : 'notice warn'}>{caution}</p>}
    </>
  );
  if (name === 'adoptTemplate')
    return (
      <AdoptionSheet {...guest} role={input['asOriginal'] ? 'original' : ''}>
        {children}
      </AdoptionSheet>
    );
  if (name in planFields) return <PlannedRemedySheet {...props}>{children}</PlannedRemedySheet>;
  return (
    <FormSheet {...props} action={() => execute(name, input)}>
      {children}
    </FormSheet>
  );
}

type DescribedProps = Omit<RemedySheetProps, 'summary' | 'caution'> & {
  readonly children: ComponentChildren;
};

function PlannedRemedySheet({ name, input, ...sheet }: DescribedProps) {
  const submit = async ({ dryRun, expectedDigest }: ActionRequest) => {
    const payload = await execute(name, { ...input, dryRun, expectedDigest });
    return { ...payload, plan: hasFailed(payload) ? null : payload };
  };
  const describe = ({ moved }: RemedyPlan) =>
    moved && <p>{`The channel ${moved.channel} returns to version ${moved.toVersion}.`}</p>;
  return <ActionSheet<RemedyPlan> {...sheet} submit={submit} describe={describe} />;
}
