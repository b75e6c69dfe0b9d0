import { useState } from 'preact/hooks';
import { attempt } from '../../actions/attempt.ts';
import { PreviewFeedback } from '../../actions/feedback.tsx';
import { bindForm, CheckField, TextField } from '../../actions/fields.tsx';
import { FormSheet } from '../../actions/sheets.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { mutate } from '../../live/client.ts';
import { combineOutcomes, hasFailed, succeeded, toWarnings, type Outcome } from '../../live/outcome.ts';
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
    'This version will no longer be copied or offered for cloning, even if a channel points to it. Only an administrator can undo this.',
  unrevoke: 'The version will be replicated and used again, and can become the latest version.',
  removeChannel:
    'Tools that ask for this channel will get no template, and retention rules can retire the version that the channel points to.',
};

/** Warns of the aliases that end with the given channels. Returns an empty string if they have none. */
export function describeLostAliases(channels: Family['channels']): string {
  return channels
    .flatMap(({ alias, aliasPlacements }) =>
      aliasPlacements.length > 0 ? `This deletes the name ${alias}. Tools that clone it will fail.` : [],
    )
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
  const { rollsBackLatest, revoked, pinned, target, fallback, moves, preview, latestName } = useRollbacks(
    family,
    { kind, subject },
  );
  const removed = family.channels.filter(({ name }) => kind === 'removeChannel' && name === subject);
  const channel = form.channel.trim();
  const createsChannel =
    kind === 'promote' && channel !== '' && !family.channels.some(({ name }) => name === channel);
  const start = createsChannel ? 'Create channel and promote' : startLabels[kind];
  const submit = async () => {
    const reason = form.reason.trim() || (rollsBackLatest ? `Rolled back to ${target}` : '');
    const baseInput = { family: family.name, reason };
    // `latest` may have moved, so the version that the dialog names is revoked.
    const outcome = await request(
      revoked ? { kind: 'revoke', subject: revoked } : { kind, subject },
      form,
      baseInput,
    );
    if (hasFailed(outcome) || !form.rollBack) return outcome;
    return combineOutcomes(outcome, ...(await rollBackRevoked(moves, form, baseInput)));
  };
  return (
    <FormSheet
      title={titles[kind](subject)}
      start={target ? `Roll back to ${target}` : start}
      isIncomplete={kind === 'rollback' && !target}
      success={successMessages[kind](subject)}
      warning={
        pinned.length > 0
          ? `These channels point to this version: ${pinned.join(', ')}.`
          : describeLostAliases(removed) || undefined
      }
      isDestructive={Boolean(revoked) || kind === 'removeChannel'}
      action={submit}
      onClose={onClose}
    >
      {kind !== 'promote' && !rollsBackLatest && <p>{hints[kind]}</p>}
      {!rollsBackLatest && target && (
        <RollbackAliases channels={family.channels} subject={subject} target={target} />
      )}
      {rollsBackLatest && target && (
        <p>{`Rolling back revokes version ${revoked}. Only an administrator can undo this.`}</p>
      )}
      {fallback?.version && <p class="notice">{`${latestName} returns to version ${fallback.version}.`}</p>}
      {kind === 'revoke' && fallback && !fallback.version && (
        <p class="notice warn">{`${latestName} has no earlier version to return to, so tools that clone it will fail.`}</p>
      )}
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
      <PreviewFeedback preview={preview} />
      {moves.length > 0 && (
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

/** Says what the rollback of the channel `subject` does to each alias of the version that it leaves. */
function RollbackAliases({
  channels,
  subject,
  target,
}: Pick<Family, 'channels'> & { subject: string; target: string }) {
  const rejected = channels.find(({ name }) => name === subject)?.version;
  return channels
    .filter(({ alias, version }) => alias !== null && version === rejected)
    .map(({ name, alias }) =>
      name === subject ? (
        <p key={name} class="notice">{`The name ${alias} returns to version ${target}.`}</p>
      ) : (
        <p key={name} class="notice warn">
          {`The name ${alias} follows ${name}, so it stays on version ${rejected}. To move the name, also roll back ${name}.`}
        </p>
      ),
    );
}

/** Previews which version an action revokes, and where the channels that it affects return to. */
function useRollbacks(family: Family, { kind, subject }: FamilyAction) {
  const latest = family.channels.find(({ name }) => name === 'latest');
  const rollsBackLatest = kind === 'rollback' && subject === 'latest';
  const listChannels = (version: string | null | undefined | false) =>
    family.channels.flatMap((channel) => (version && channel.version === version ? channel.name : []));
  const all = family.channels.map(({ name }) => name);
  const channels = rollsBackLatest ? all : kind === 'revoke' ? listChannels(subject) : [subject];
  // `shown` reloads the preview if `latest` moves while the dialog is open.
  const input = { family: family.name, channels, shown: latest?.version };
  const rollback = usePreview(kind === 'rollback' || kind === 'revoke' ? input : undefined, {
    load: previewRollbacks,
    delay: 0,
  });
  const findTarget = (name: string) => rollback.plan?.find((move) => move.channel === name);
  // The page can lag behind the server, so the version to revoke comes from the same answer as the target.
  const revoked = rollsBackLatest ? findTarget('latest')?.from : kind === 'revoke' && subject;
  const pinned = listChannels(revoked).filter((name) => name !== 'latest');
  const target = kind === 'rollback' ? findTarget(subject)?.version : undefined;
  const fallback = findTarget('latest');
  // `latest` leaves a revoked version by itself.
  const others = pinned.flatMap((name) => findTarget(name) ?? []);
  const moves = others.filter(({ version }) => version);
  const shown = [...(kind === 'rollback' ? [findTarget(subject)] : []), ...others].flatMap(
    (move) => move?.outcome ?? [],
  );
  const latestName = latest?.alias ? `The name ${latest.alias}` : `${family.name}@latest`;
  const preview = { ...rollback, ...combineOutcomes(rollback, ...shown) };
  return { rollsBackLatest, revoked, pinned, target, fallback, moves, preview, latestName };
}

interface BaseInput {
  readonly family: string;
  readonly reason: string;
}

/** Moves channels off a revoked version. The revocation stands even if a channel cannot move. */
async function rollBackRevoked(
  moves: readonly { channel: string }[],
  form: FamilyForm,
  baseInput: BaseInput,
) {
  const outcomes: Outcome[] = [];
  for (const { channel } of moves) {
    const outcome = await attempt(() => request({ kind: 'rollback', subject: channel }, form, baseInput));
    outcomes.push(toWarnings(outcome, `The channel ${channel} may still point to the revoked version.`));
  }
  return outcomes;
}

function request(
  { kind, subject }: FamilyAction,
  { channel, force }: FamilyForm,
  baseInput: BaseInput,
): Promise<Outcome> {
  if (kind === 'revoke') return mutate(revokeDocument, { ...baseInput, version: subject });
  if (kind === 'unrevoke') return mutate(unrevokeDocument, { family: baseInput.family, version: subject });
  if (kind === 'removeChannel') return mutate(removeChannelDocument, { ...baseInput, channel: subject });
  if (kind === 'rollback') return mutate(rollbackDocument, { ...baseInput, channel: subject });
  return mutate(promoteDocument, { ...baseInput, version: subject, channel: channel.trim(), force });
}

/** Returns the version that each channel would return to, or the errors that say why it has none. */
async function previewRollbacks({ family, channels }: { family: string; channels: readonly string[] }) {
  const plan = await Promise.all(
    channels.map(async (channel) => {
      const outcome = await mutate(rollbackDocument, { family, channel, dryRun: true });
      return { channel, from: outcome.moved?.fromVersion, version: outcome.moved?.toVersion, outcome };
    }),
  );
  return { ...succeeded, plan };
}
