import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { mutate, send } from '../../live/client.ts';
import { graphql, mutation } from '../../live/graphql.ts';
import { fail, succeeded } from '../../live/outcome.ts';

const copyDocument = graphql(`
  query TemplateDigest($clusterId: String!, $vmid: Int!) {
    template(clusterId: $clusterId, vmid: $vmid) {
      name
      digest
    }
  }
`);

const discardEditsDocument = graphql(mutation('discardTemplateEdits', '__typename'));

interface DiscardEditsSheetProps {
  readonly clusterId: string;
  readonly vmid: number;
  onClose(): void;
}

/** Renders a dialog that discards the edits to a modified copy. */
export function DiscardEditsSheet({ onClose, ...copy }: DiscardEditsSheetProps) {
  const submit = async ({ dryRun, expectedDigest }: ActionRequest) => {
    if (!dryRun) return { ...(await mutate(discardEditsDocument, { ...copy, expectedDigest })), plan: null };
    const { template } = await send(copyDocument, copy);
    const outcome = template ? succeeded : fail(`Template ${copy.vmid} no longer exists.`);
    return { ...outcome, plan: template, digest: template?.digest };
  };
  return (
    <ActionSheet<{ name: string }>
      title={`Discard the edits to ${copy.vmid}`}
      start="Discard edits"
      isDestructive
      success="The edits are being discarded."
      submit={submit}
      word={({ name }) => ({ title: `Discard the edits to ${name} (${copy.vmid})` })}
      describe={() => (
        <p>
          The edits to this copy will be lost. Its settings are reset to those of the original or, if that is
          not possible, it is replaced with a new copy.
        </p>
      )}
      onClose={onClose}
    />
  );
}
