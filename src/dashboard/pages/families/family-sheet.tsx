import { useState } from 'preact/hooks';
import { UserErrors } from '../../actions/action.tsx';
import { bindForm, CheckField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { send } from '../../live/client.ts';
import { familyTexts as texts } from '../../texts/families.ts';
import {
  promoteDocument,
  removeChannelDocument,
  revokeDocument,
  rollbackDocument,
  unrevokeDocument,
  type Family,
  type FamilyForm,
} from './documents.ts';

/** An action on a family. `subject` is the name of the affected channel or version. */
export interface FamilyAction {
  readonly kind: 'promote' | 'rollback' | 'removeChannel' | 'revoke' | 'unrevoke';
  readonly subject: string;
}

interface FamilySheetProps {
  readonly family: Family;
  readonly action: FamilyAction;
  onClose(): void;
}

/** Shows the dialog for changing a channel or a revocation. */
export function FamilySheet({ family, action: { kind, subject }, onClose }: FamilySheetProps) {
  const [form, setForm] = useState<FamilyForm>({
    channel: 'stable',
    reason: '',
    force: false,
    rollBack: true,
  });
  const bind = bindForm(form, setForm, texts.fields);
  const isReady = family.versions.find(({ name }) => name === subject)?.state === 'READY';
  const affected = family.channels.filter(({ version }) => version === subject).map(({ name }) => name);
  // `latest` skips a revoked version by itself.
  const channels = kind === 'revoke' ? affected.filter((name) => name !== 'latest') : [subject];
  const rollback = usePreview(
    kind === 'rollback' || kind === 'revoke' ? { family: family.name, channels } : undefined,
    {
      load: previewRollbacks,
      delay: 0,
    },
  );
  const moves = rollback.plan ?? [];
  const channel = form.channel.trim();
  const createsChannel =
    kind === 'promote' && channel !== '' && !family.channels.some(({ name }) => name === channel);
  const start = createsChannel ? texts.createAndPromote : texts[kind];
  const submit = async () => {
    const baseInput = { family: family.name, reason: form.reason.trim() };
    const rollbacks = kind === 'revoke' && form.rollBack ? moves : [];
    for (const step of [
      { kind, subject },
      ...rollbacks.map((move) => ({ kind: 'rollback' as const, subject: move.channel })),
    ]) {
      const { userErrors } = (await request(step, form, baseInput)).result;
      if (userErrors.length > 0) return userErrors;
    }
    return [];
  };
  return (
    <FormSheet
      title={texts.titles[kind](subject)}
      start={kind === 'rollback' && moves[0] ? texts.rollbackTo(moves[0].version) : start}
      success={texts.done[kind](subject)}
      warning={kind === 'revoke' && affected.length > 0 ? texts.affected(affected) : undefined}
      isDestructive={kind === 'revoke' || kind === 'removeChannel'}
      action={submit}
      onClose={onClose}
    >
      {kind !== 'promote' && <p>{texts[`${kind}Hint`]}</p>}
      {kind === 'promote' && (
        <TextField
          {...bind('channel')}
          isRequired
          choices={family.channels.map(({ name }) => name).filter((name) => name !== 'latest')}
        />
      )}
      {createsChannel && <p class="notice warn">{texts.newChannel(channel)}</p>}
      <UserErrors errors={rollback.errors} />
      {kind === 'revoke' && moves.length > 0 && (
        <CheckField
          {...bind('rollBack')}
          hint={moves.map((move) => texts.rollbackMove(move.channel, move.version)).join(' ')}
        />
      )}
      {kind !== 'unrevoke' && <TextField {...bind('reason')} isRequired={kind === 'revoke'} />}
      {kind === 'promote' && !isReady && <CheckField {...bind('force')} />}
    </FormSheet>
  );
}

function request(
  { kind, subject }: FamilyAction,
  { channel, force }: FamilyForm,
  baseInput: { readonly family: string; readonly reason: string },
) {
  if (kind === 'revoke') return send(revokeDocument, { input: { ...baseInput, version: subject } });
  if (kind === 'unrevoke')
    return send(unrevokeDocument, { input: { family: baseInput.family, version: subject } });
  if (kind === 'removeChannel')
    return send(removeChannelDocument, { input: { ...baseInput, channel: subject } });
  if (kind === 'rollback') return send(rollbackDocument, { input: { ...baseInput, channel: subject } });
  return send(promoteDocument, { input: { ...baseInput, version: subject, channel: channel.trim(), force } });
}

/** Returns the version that each channel would return to, and an error for each channel that has none. */
async function previewRollbacks({ family, channels }: { family: string; channels: readonly string[] }) {
  const results = await Promise.all(
    channels.map(async (channel) => ({
      channel,
      ...(await send(rollbackDocument, { input: { family, channel, dryRun: true } })).result,
    })),
  );
  return {
    plan: results.flatMap(({ channel, moved }) => (moved ? [{ channel, version: moved.toVersion }] : [])),
    errors: results.flatMap(({ userErrors }) => userErrors),
  };
}
