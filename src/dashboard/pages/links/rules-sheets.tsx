import { useState } from 'preact/hooks';
import { bindForm, CheckField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { mutate } from '../../live/client.ts';
import { graphql } from '../../live/graphql.ts';
import { refetchAll } from '../../live/queries.ts';
import { linksTexts as texts } from '../../texts/clusters.ts';
import { policyChoices, policyFieldTexts } from '../../texts/policy.ts';
import { ScheduleFields, SelectionFields } from '../policy/policy-fields.tsx';
import { toRulesForm, toRulesInput, type Rules } from './rules-form.ts';

const setDocument = graphql(`
  mutation SetLinkRules($input: SetLinkRulesInput!) {
    payload: setLinkRules(input: $input) {
      __typename
    }
  }
`);

const resetDocument = graphql(`
  mutation ResetLinkRules($input: ResetLinkRulesInput!) {
    payload: resetLinkRules(input: $input) {
      __typename
    }
  }
`);

export interface LinkSheetProps {
  readonly link: Rules & { readonly fromClusterId: string; readonly toClusterId: string };
  readonly title: string;
  onClose(): void;
}

export function EditRulesSheet({ link, title, onClose }: LinkSheetProps) {
  const { fromClusterId, toClusterId } = link;
  const [form, setForm] = useState(toRulesForm(link));
  const bind = bindForm(form, setForm, { ...policyFieldTexts, ...texts.fields });
  const save = async () => {
    const input = { fromClusterId, toClusterId, rules: toRulesInput(form) };
    const payload = await mutate(setDocument, input);
    refetchAll();
    return payload.userErrors;
  };
  return (
    <FormSheet title={title} start={texts.save} success={texts.saved} action={save} onClose={onClose}>
      <p>{texts.editHint}</p>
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
      <SelectField {...bind('outdated')} labels={policyChoices.outdated} />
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
      start={texts.reset}
      warning={texts.resetWarning}
      success={texts.wasReset}
      action={reset}
      onClose={onClose}
    />
  );
}
