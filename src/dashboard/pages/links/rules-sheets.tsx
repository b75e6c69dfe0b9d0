import { useState } from 'preact/hooks';
import { bindForm, CheckField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { mutate } from '../../live/client.ts';
import { graphql, mutation } from '../../live/graphql.ts';
import { refetchAll } from '../../live/queries.ts';
import { ScheduleFields, SelectionFields } from '../policy/policy-fields.tsx';
import { outdatedLabels, policyFieldTexts } from '../policy/policy-form.ts';
import { toRulesForm, toRulesInput, type Rules } from './rules-form.ts';

const setDocument = graphql(mutation('setLinkRules', '__typename'));
const resetDocument = graphql(mutation('resetLinkRules', '__typename'));

export interface LinkSheetProps {
  readonly link: Rules & { readonly fromClusterId: string; readonly toClusterId: string };
  readonly title: string;
  onClose(): void;
}

const linkFieldTexts = {
  paused: ['Pause transfers'],
  storage: ['Storage mappings', 'Comma-separated source=target pairs, such as local-lvm=tank.'],
  bridge: ['Bridge mappings', 'Comma-separated source=target pairs, such as vmbr0=vmbr1.'],
  concurrency: ['Concurrent transfers'],
} as const;

export function EditRulesSheet({ link, title, onClose }: LinkSheetProps) {
  const { fromClusterId, toClusterId } = link;
  const [form, setForm] = useState(toRulesForm(link));
  const bind = bindForm(form, setForm, { ...policyFieldTexts, ...linkFieldTexts });
  const save = async () => {
    const input = { fromClusterId, toClusterId, rules: toRulesInput(form) };
    const payload = await mutate(setDocument, input);
    refetchAll();
    return payload.userErrors;
  };
  return (
    <FormSheet title={title} start="Save rules" success="Link rules saved." action={save} onClose={onClose}>
      <p>Rules saved here override the rules in the clusters file.</p>
      <CheckField {...bind('paused')} />
      <SelectionFields
        clusterId={fromClusterId}
        form={form}
        change={(values) => setForm({ ...form, ...values })}
      />
      <ScheduleFields form={form} change={(values) => setForm({ ...form, ...values })} />
      <TextField {...bind('storage')} />
      <TextField {...bind('bridge')} />
      <TextField {...bind('concurrency')} inputMode="numeric" />
      <SelectField {...bind('outdated')} labels={outdatedLabels} />
    </FormSheet>
  );
}

export function ResetRulesSheet({ link: { fromClusterId, toClusterId }, title, onClose }: LinkSheetProps) {
  const reset = async () => {
    const payload = await mutate(resetDocument, { fromClusterId, toClusterId });
    refetchAll();
    return payload.userErrors;
  };
  return (
    <FormSheet
      title={title}
      start="Reset rules"
      warning="The saved rules will be deleted. The link reverts to the rules in the clusters file."
      success="Link rules reset."
      action={reset}
      onClose={onClose}
    />
  );
}
