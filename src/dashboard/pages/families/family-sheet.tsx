import { useState } from 'preact/hooks';
import { UserErrors } from '../../actions/action.tsx';
import { bindForm, CheckField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { mutate } from '../../live/client.ts';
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

const fieldTexts = {
  channel: ['Channel'],
  reason: ['Reason'],
  rollBack: ['Roll back these channels'],
  force: [
    'Promote even if the version is not ready',
    'Clients cannot clone this version on a node until the version has been copied to that node.',
  ],
} satisfies Record<keyof FamilyForm, readonly [string, string?]>;

const startLabels = {
  promote: 'Promote',
  rollback: 'Roll back',
  revoke: 'Revoke',
  unrevoke: 'Undo revocation',
  removeChannel: 'Remove channel',
};

const titles = {
  unrevoke: (version: string) => `Undo the revocation of ${version}`,
  removeChannel: (channel: string) => `Remove ${channel}`,
  promote: (version: string) => `Promote ${version}`,
  rollback: (channel: string) => `Roll back ${channel}`,
  revoke: (version: string) => `Revoke ${version}`,
};

const successMessages = {
  promote: (version: string) => `Version ${version} promoted.`,
  revoke: (version: string) => `Version ${version} revoked.`,
  unrevoke: (version: string) => `Version ${version} is no longer revoked.`,
  rollback: (channel: string) => `Channel ${channel} rolled back.`,
  removeChannel: (channel: string) => `Channel ${channel} removed.`,
};

const hints = {
  rollback: 'The channel will point to its previous version, skipping revoked versions.',
  revoke:
    'Template lookups will no longer return this version, even if a channel points to it. Only an administrator can undo this.',
  unrevoke: 'The version will be replicated and served again, and can become the latest version.',
  removeChannel:
    'Lookups of this channel will fail, and retention rules can retire the version that the channel points to.',
};

/** Warns of the aliases that end with the given channels. Returns an empty string if they have none. */
export function describeLostAliases(channels: Family['channels']): string {
  return channels
    .flatMap(({ alias }) => (alias ? `This deletes the name ${alias}. Tools that clone it will fail.` : []))
    .join(' ');
}

/** Shows the dialog for changing a channel or a revocation. */
export function FamilySheet({ family, action: { kind, subject }, onClose }: FamilySheetProps) {
  const [form, setForm] = useState<FamilyForm>({
    channel: 'stable',
    reason: '',
    force: false,
    rollBack: true,
  });
  const bind = bindForm(form, setForm, fieldTexts);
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
  const removed = family.channels.filter(({ name }) => kind === 'removeChannel' && name === subject);
  const moves = rollback.plan ?? [];
  const channel = form.channel.trim();
  const createsChannel =
    kind === 'promote' && channel !== '' && !family.channels.some(({ name }) => name === channel);
  const start = createsChannel ? 'Create channel and promote' : startLabels[kind];
  const submit = async () => {
    const baseInput = { family: family.name, reason: form.reason.trim() };
    const rollbacks = kind === 'revoke' && form.rollBack ? moves : [];
    for (const step of [
      { kind, subject },
      ...rollbacks.map((move) => ({ kind: 'rollback' as const, subject: move.channel })),
    ]) {
      const { userErrors } = await request(step, form, baseInput);
      if (userErrors.length > 0) return userErrors;
    }
    return [];
  };
  return (
    <FormSheet
      title={titles[kind](subject)}
      start={kind === 'rollback' && moves[0] ? `Roll back to ${moves[0].version}` : start}
      success={successMessages[kind](subject)}
      warning={
        kind === 'revoke' && affected.length > 0
          ? `These channels point to this version: ${affected.join(', ')}.`
          : describeLostAliases(removed) || undefined
      }
      isDestructive={kind === 'revoke' || kind === 'removeChannel'}
      action={submit}
      onClose={onClose}
    >
      {kind !== 'promote' && <p>{hints[kind]}</p>}
      {kind === 'promote' && (
        <TextField
          {...bind('channel')}
          isRequired
          choices={family.channels.map(({ name }) => name).filter((name) => name !== 'latest')}
        />
      )}
      {createsChannel && (
        <p class="notice warn">The channel “{channel}” does not exist yet and will be created.</p>
      )}
      <UserErrors errors={rollback.errors} />
      {kind === 'revoke' && moves.length > 0 && (
        <CheckField
          {...bind('rollBack')}
          hint={moves.map((move) => `${move.channel} will point to ${move.version}.`).join(' ')}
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
  if (kind === 'revoke') return mutate(revokeDocument, { ...baseInput, version: subject });
  if (kind === 'unrevoke') return mutate(unrevokeDocument, { family: baseInput.family, version: subject });
  if (kind === 'removeChannel') return mutate(removeChannelDocument, { ...baseInput, channel: subject });
  if (kind === 'rollback') return mutate(rollbackDocument, { ...baseInput, channel: subject });
  return mutate(promoteDocument, { ...baseInput, version: subject, channel: channel.trim(), force });
}

/** Returns the version that each channel would return to, and an error for each channel that has none. */
async function previewRollbacks({ family, channels }: { family: string; channels: readonly string[] }) {
  const results = await Promise.all(
    channels.map(async (channel) => ({
      channel,
      ...(await mutate(rollbackDocument, { family, channel, dryRun: true })),
    })),
  );
  return {
    plan: results.flatMap(({ channel, moved }) => (moved ? [{ channel, version: moved.toVersion }] : [])),
    errors: results.flatMap(({ userErrors }) => userErrors),
  };
}
