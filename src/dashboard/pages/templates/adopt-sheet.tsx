import { useState } from 'preact/hooks';
import { userErrorFields } from '../../actions/action.tsx';
import { Checkbox } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { send } from '../../live/client.ts';
import { graphql } from '../../live/graphql.ts';
import { adoptTexts as texts } from '../../texts/templates.ts';
import type { LineageRow } from './lineage-tree.ts';

const adoptDocument = graphql(
  `
    mutation Adopt($input: AdoptTemplateInput!) {
      adoptTemplate(input: $input) {
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [userErrorFields],
);

/** Returns the problem that adopting the template would resolve, if any. */
export function findAdoptionCause({ state, integrity, isReplica, isClassTemplate }: LineageRow) {
  if (state === 'MISSING') return undefined;
  if (integrity === 'UNVERIFIED' || integrity === 'MODIFIED') return integrity;
  return state === 'ORPHANED' && isReplica && !isClassTemplate ? state : undefined;
}

export function AdoptSheet({ template, onClose }: { template: LineageRow; onClose: () => void }) {
  const { clusterId, vmid, name } = template;
  const cause = findAdoptionCause(template);
  const [asOriginal, setAsOriginal] = useState(cause === 'ORPHANED');
  const adopt = async () => {
    const input = { clusterId: clusterId ?? '', vmid, asOriginal };
    return (await send(adoptDocument, { input })).adoptTemplate.userErrors;
  };
  return (
    <FormSheet
      title={texts.title(name)}
      start={asOriginal ? texts.asOriginal : texts.asCopy}
      success={texts.success(name)}
      action={adopt}
      onClose={onClose}
    >
      {cause && <p>{texts.hints[cause]}</p>}
      {cause === 'UNVERIFIED' && (
        <Checkbox label={texts.independent} value={asOriginal} change={setAsOriginal} />
      )}
    </FormSheet>
  );
}
