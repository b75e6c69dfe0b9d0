import { useState } from 'preact/hooks';
import { bindForm, CheckField, TextField } from '../../actions/fields.tsx';
import { parseInteger } from '../../actions/input-parsers.ts';
import { ActionSheet, type ActionRequest } from '../../actions/sheets.tsx';
import { formatGuest, Lines } from '../../components/plan-lines.tsx';
import { mutate } from '../../live/client.ts';
import type { ResultOf } from '../../live/graphql.ts';
import { succeeded } from '../../live/outcome.ts';
import { pluralize } from '../../texts/format.ts';
import { registerDocument, type ClassView } from './documents.ts';

type Preview = ResultOf<typeof registerDocument>['payload'];

const fieldTexts = {
  vmid: ['VMID of the template', 'It becomes a base of this class, and no longer counts as an original.'],
  sourceVmid: ['VMID of its original', 'The template that it was cloned from.'],
  replicate: ['Copy it to the nodes of the class', 'The copies follow later changes to the template.'],
} as const;

/** Renders the dialog in which an administrator registers an existing template as a base of a class. */
export function RegisterBaseSheet({ classView, onClose }: { classView: ClassView; onClose: () => void }) {
  const [form, setForm] = useState({
    vmid: '',
    sourceVmid: String(classView.sourceVmid ?? ''),
    replicate: true,
  });
  const bind = bindForm(form, setForm, fieldTexts);
  const submit = async ({ dryRun, expectedDigest }: ActionRequest) => {
    if (!form.vmid.trim()) return { ...succeeded, plan: null };
    const payload = await mutate(registerDocument, {
      classId: classView.databaseId,
      vmid: parseInteger(form.vmid),
      sourceVmid: form.sourceVmid.trim() ? parseInteger(form.sourceVmid) : undefined,
      replicate: form.replicate,
      dryRun,
      expectedDigest,
    });
    return { ...payload, plan: payload };
  };
  return (
    <ActionSheet<Preview>
      title="Register base template"
      start="Register"
      success="Base template registered."
      inputs={[form]}
      submit={submit}
      hasWork={(preview) => preview.registration !== null}
      describe={(preview) => <RegistrationLines preview={preview} />}
      onClose={onClose}
    >
      <TextField {...bind('vmid')} inputMode="numeric" isRequired />
      <TextField {...bind('sourceVmid')} inputMode="numeric" />
      <CheckField {...bind('replicate')} />
    </ActionSheet>
  );
}

function RegistrationLines({ preview: { registration, plan } }: { preview: Preview }) {
  if (!registration) return null;
  const { create = [], remove = [] } = plan ?? {};
  return (
    <>
      <p>{formatGuest(registration)} would be registered. Existing student VMs keep their contents.</p>
      {create.length > 0 && <p>It would be copied to {create.map(({ node }) => node).join(', ')}.</p>}
      {remove.length > 0 && (
        <p>{pluralize(remove.length, 'earlier copy', 'earlier copies')} would be removed:</p>
      )}
      <Lines items={remove.map(formatGuest)} />
    </>
  );
}
