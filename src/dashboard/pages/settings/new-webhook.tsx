import { useState } from 'preact/hooks';
import { bindForm, ChecksField, SelectField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/form-sheet.tsx';
import { send } from '../../live/client.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { webhooksTexts as texts } from '../../texts/settings.ts';
import type { WebhookForm } from './settings-forms.ts';
import { createWebhookDocument } from './settings-documents.ts';

/** A form for a new webhook. */
export function NewWebhook({ onClose }: { onClose: () => void }) {
  const clusters = useClusterNames();
  const [form, setForm] = useState<WebhookForm>(() => ({
    url: '',
    secret: makeSecret(),
    clusterId: '',
    events: [],
    kinds: [],
  }));
  const bind = bindForm(form, setForm, texts.fields);
  const create = async () => {
    const input = { ...form, url: form.url.trim(), clusterId: form.clusterId || null };
    return (await send(createWebhookDocument, { input })).createWebhook.userErrors;
  };
  return (
    <FormSheet title={texts.create} start={texts.create} act={create} onClose={onClose}>
      <TextField {...bind('url')} type="url" isRequired />
      <TextField {...bind('secret')} isRequired />
      <SelectField {...bind('clusterId')} words={{ '': texts.allClusters, ...clusters }} />
      <ChecksField {...bind('events')} words={texts.events} />
      <ChecksField {...bind('kinds')} words={texts.kinds} />
    </FormSheet>
  );
}

/** Generates a secret in the Standard Webhooks format. */
function makeSecret(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(24));
  return `whsec_${btoa(String.fromCodePoint(...bytes))}`;
}
