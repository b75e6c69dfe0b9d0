import { useState } from 'preact/hooks';
import { SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { mutate } from '../../live/client.ts';
import { graphql } from '../../live/graphql.ts';
import { sheetTexts } from '../../texts/common.ts';
import { adoptTexts as texts } from '../../texts/templates.ts';
import type { LineageRow } from './lineage-tree.ts';

const adoptDocument = graphql(`
  mutation Adopt($input: AdoptTemplateInput!) {
    payload: adoptTemplate(input: $input) {
      __typename
    }
  }
`);

/** Returns the problem that adopting the template would resolve, if any. */
export function findAdoptionCause({ state, integrity, isReplica, isClassTemplate }: LineageRow) {
  if (state === 'MISSING') return undefined;
  if (integrity === 'UNVERIFIED' || integrity === 'MODIFIED') return integrity;
  return state === 'ORPHANED' && isReplica && !isClassTemplate ? state : undefined;
}

export function AdoptSheet({ template, onClose }: { template: LineageRow; onClose: () => void }) {
  const { clusterId, vmid, name } = template;
  const cause = findAdoptionCause(template);
  const [role, setRole] = useState<keyof typeof texts.roles>(cause === 'ORPHANED' ? 'original' : '');
  const [confirm, setConfirm] = useState('');
  const [asOriginal, asCopy] = [role === 'original', role === 'copy'];
  const adopt = async () => {
    const input = { clusterId: clusterId ?? '', vmid, asOriginal, asCopy, confirm };
    return (await mutate(adoptDocument, input)).userErrors;
  };
  return (
    <FormSheet
      title={texts.title(name)}
      start={cause === 'MODIFIED' ? texts.acceptEdits : texts.start[role]}
      warning={asCopy ? texts.copyWarning : undefined}
      isIncomplete={cause === 'UNVERIFIED' && !asOriginal && !(asCopy && confirm === String(vmid))}
      success={texts.success(name)}
      action={adopt}
      onClose={onClose}
    >
      {cause && <p>{texts.hints[cause]}</p>}
      {cause === 'UNVERIFIED' && (
        <SelectField<typeof role>
          name="role"
          label={texts.role}
          labels={texts.roles}
          value={role}
          change={setRole}
        />
      )}
      {asCopy && (
        <TextField
          name="confirm"
          label={sheetTexts.confirm(String(vmid))}
          value={confirm}
          change={setConfirm}
        />
      )}
    </FormSheet>
  );
}
