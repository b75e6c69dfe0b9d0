import { useState } from 'preact/hooks';
import { describeAdoption } from '../../../domain/recovery.ts';
import { getTemplateRole } from '../../../domain/template-role.ts';
import { SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation } from '../../live/graphql.ts';
import type { LineageRow } from './lineage-tree.ts';

const adoptDocument = graphql(mutation('adoptTemplate', '__typename'));

/** Returns the problem that adopting the template would resolve, if any. */
export function findAdoptionCause(row: LineageRow) {
  const { state, integrity } = row;
  if (state === 'MISSING') return undefined;
  if (integrity === 'UNVERIFIED' || integrity === 'MODIFIED') return integrity;
  if (integrity === 'UNTRUSTED' && getTemplateRole(row) === 'original') return integrity;
  return state === 'ORPHANED' && getTemplateRole(row) === 'replica' ? state : undefined;
}

const roleLabels = {
  '': 'Choose a role',
  original: 'Independent original',
  copy: 'Unchanged copy, such as a restored backup',
};

const startLabels = { '': 'Adopt', original: 'Adopt as original', copy: 'Adopt as copy' };

const hints = {
  UNVERIFIED:
    'The origin of this template could not be verified. Adopt it only if you trust its contents. A customized clone is an independent original.',
  UNTRUSTED:
    'Adopt this template only if you trust its contents. It is then used and copied, and so are its rebuilds and later versions if it is in a pool. If the cluster has a trust rule, change that rule instead.',
  MODIFIED:
    'The settings of this copy were edited by hand. If you accept the edits, it is used in place of its original again.',
  ORPHANED: 'The original of this replica was deleted.',
};

interface AdoptSheetProps {
  readonly template: LineageRow & { readonly digest: string };
  /** The name of an orphan's original, if it is known. */
  readonly originalName?: string;
  onClose(): void;
}

export function AdoptSheet({ template, originalName, onClose }: AdoptSheetProps) {
  const { clusterId, vmid, name } = template;
  const cause = findAdoptionCause(template);
  const [role, setRole] = useState<keyof typeof roleLabels>(cause === 'ORPHANED' ? 'original' : '');
  const [confirm, setConfirm] = useState('');
  const [asOriginal, asCopy] = [role === 'original', role === 'copy'];
  const input = { clusterId: clusterId ?? '', vmid, asOriginal, asCopy, confirm };
  return (
    <FormSheet
      title={`Adopt ${name}`}
      start={cause === 'MODIFIED' ? 'Accept edits' : startLabels[role]}
      warning={
        asCopy
          ? 'A copy is used in place of its original, and deleted without approval when the original changes or is retired.'
          : undefined
      }
      isIncomplete={cause === 'UNVERIFIED' && !asOriginal && !(asCopy && confirm === String(vmid))}
      success={`${name} adopted.`}
      digest={template.digest}
      action={({ expectedDigest }) => mutate(adoptDocument, { ...input, expectedDigest })}
      onClose={onClose}
    >
      {cause && <p>{hints[cause]}</p>}
      {cause === 'ORPHANED' && <p>{describeAdoption(template, originalName)}</p>}
      {cause === 'UNVERIFIED' && (
        <SelectField<typeof role>
          name="role"
          label="Role"
          labels={roleLabels}
          value={role}
          change={setRole}
        />
      )}
      {asCopy && (
        <TextField name="confirm" label={`Type “${vmid}” to confirm`} value={confirm} change={setConfirm} />
      )}
    </FormSheet>
  );
}
