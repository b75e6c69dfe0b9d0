import { attempt } from '../../actions/attempt.ts';
import { bindForm, CheckField, SelectField, TextField } from '../../actions/fields.tsx';
import { PageForm } from '../../actions/page-form.tsx';
import { useDraft } from '../../actions/use-draft.ts';
import { usePreview, type Preview } from '../../actions/use-preview.ts';
import { Effects } from '../../components/effects.tsx';
import { Card } from '../../components/page.tsx';
import { mutate } from '../../live/client.ts';
import { combineOutcomes, fail, hasFailed, succeeded, toWarnings } from '../../live/outcome.ts';
import { canActEverywhereAs } from '../../live/session.ts';
import { useClusterNames } from '../../live/use-clusters.ts';
import { pluralize } from '../../texts/format.ts';
import { buildDocument, saveDocument, type Definition, type Member } from './documents.ts';
import {
  orderLabels,
  ruleFieldTexts,
  toDefinition,
  toRulesForm,
  versionSourceLabels,
  withOrigin,
  type RulesForm,
} from './family-form.ts';
import { SourceFields, SourcePreview, useOnlyCluster } from './source-editor.tsx';

/** Returns whether the user may edit families, which requires administrator access to all clusters. */
export function canEditFamilies(): boolean {
  return canActEverywhereAs('ADMIN');
}

interface FamilyEditorProps {
  /** The definition to edit. Omitted for a new family. */
  readonly stored?: Definition;
  /** The digest of the family to edit. For a new family it is empty, so that saving replaces none. */
  readonly digest?: string;
  /** Where the templates of a new family come from. */
  readonly origin?: RulesForm['origin'];
  /** Names that a new family must not use, because saving would replace that family. */
  readonly takenNames?: readonly string[];
  onSaved(name: string): void | Promise<void>;
}

/** Renders the form for a family's rules, with a preview of the matching templates or of the cloud image. */
export function FamilyEditor({ stored, digest = '', origin, takenNames = [], onSaved }: FamilyEditorProps) {
  const onlyCluster = useOnlyCluster() ?? '';
  const blank = { ...withOrigin(toRulesForm(), origin ?? 'templates'), 'source.cluster': onlyCluster };
  const draft = useDraft(
    stored ? `family ${stored.name}` : `new family from ${origin}`,
    stored ? toRulesForm(stored) : blank,
  );
  const { form } = draft;
  const name = form.name.trim();
  const request = async (definition: Definition, dryRun: boolean) => {
    if (takenNames.includes(name)) {
      const message = `A family named ${name} already exists. Choose another name or edit that family.`;
      return { ...fail(message, 'name'), plan: null };
    }
    const payload = await mutate(saveDocument, { definition, dryRun, expectedDigest: digest });
    return {
      ...payload,
      plan: payload.members && { members: payload.members, effects: payload.effects ?? [] },
    };
  };
  const isBuilt = form.origin === 'image';
  const definition = toDefinition(form, stored);
  const isComplete = name !== '' && (!isBuilt || form['source.cluster'] !== '');
  const preview = usePreview(isComplete ? definition : undefined, {
    load: (input) => request(input, true),
    delay: 600,
  });
  const needsBuild =
    JSON.stringify(definition.source) !== JSON.stringify(toDefinition(toRulesForm(stored), stored).source);
  const save = async () => {
    const saved = await request(definition, false);
    if (hasFailed(saved)) return saved;
    const build = needsBuild ? await attempt(() => mutate(buildDocument, { family: name })) : succeeded;
    await onSaved(name);
    const message = `Family ${name} saved.${build.runNumbers?.length ? ' Build requested.' : ''}`;
    return combineOutcomes(saved, toWarnings(build, 'The build may have to wait for the next check.'), {
      message,
    });
  };
  return (
    <PageForm
      fields={<RuleFields form={form} change={draft.change} isNew={stored === undefined} />}
      draft={draft}
      preview={preview}
      start={stored === undefined ? 'Create family' : 'Save family'}
      isIncomplete={preview.isLoading || (isBuilt && !isComplete)}
      action={save}
    >
      {preview.plan && (stored || preview.plan.effects.length > 0) && (
        <Effects effects={preview.plan.effects} />
      )}
      {isBuilt ? (
        <SourcePreview input={isComplete ? { definition } : undefined} />
      ) : (
        <MemberPreview preview={preview} />
      )}
      {stored && needsBuild && (
        <p>Saving builds a new version, unless the newest image was revoked. Existing VMs do not change.</p>
      )}
    </PageForm>
  );
}

function MemberPreview({ preview }: { preview: Preview<{ members: readonly Member[] }> }) {
  const clusterNames = useClusterNames();
  return (
    <div aria-live="polite" aria-busy={preview.isLoading}>
      <p>
        {preview.plan
          ? pluralize(preview.plan.members.length, 'matching template')
          : 'Complete the rules to see the matching templates.'}
      </p>
      <ul class="lines">
        {preview.plan?.members.map(({ clusterId, vmid, version, claimedBy, ...member }) => (
          <li key={`${clusterId}/${vmid}`} class="tags">
            {member.name} <small>{`${vmid} in ${clusterNames[clusterId] ?? clusterId}`}</small>
            <span class={version === null || claimedBy !== null ? 'tag warn' : 'tag'}>
              {claimedBy === null ? formatVersion(version) : `Belongs to ${claimedBy}`}
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

interface RuleFieldsProps {
  readonly form: RulesForm;
  readonly isNew: boolean;
  change(form: RulesForm): void;
}

const formatVersion = (version: string | null) =>
  version === null ? 'No version found' : `Version ${version}`;

function RuleFields({ form, isNew, change }: RuleFieldsProps) {
  const bind = bindForm(form, change, ruleFieldTexts);
  const order = form['version.order'];
  const isBuilt = form.origin === 'image';
  if (isBuilt && isNew)
    return (
      <div class="family-rules">
        <Card title="Image and login">
          <SourceFields form={form} isNew change={change} />
        </Card>
      </div>
    );
  return (
    <div class="family-rules">
      <Card title="Templates">
        {isNew && <TextField {...bind('name')} isRequired />}
        {isBuilt ? (
          <SourceFields form={form} isNew={isNew} change={change} />
        ) : (
          <>
            <TextField {...bind('originals.names')} />
            <div class="columns">
              <TextField {...bind('originals.tags')} />
              <TextField {...bind('originals.pools')} />
              <TextField {...bind('originals.vmids')} />
              <TextField {...bind('originals.clusters')} />
            </div>
          </>
        )}
      </Card>
      <Card title="Versions">
        {!isBuilt && <SelectField {...bind('version.from')} labels={versionSourceLabels} />}
        {!isBuilt && form['version.from'] !== 'CREATED' && (
          <div class="columns">
            <TextField {...bind('version.pattern')} isRequired />
            <SelectField
              {...bind('version.order')}
              labels={{ ...orderLabels, [order]: orderLabels[order] ?? order }}
            />
          </div>
        )}
        <TextField {...bind('latestAfterMinutes')} inputMode="numeric" />
        <CheckField {...bind('channels')} />
      </Card>
      <Card title="Retention">
        <p>
          A version is retired if it exceeds all of the retention limits that are set and no channel points to
          it. After a promotion, the previous version stays for seven days. Leave both limits empty to keep
          all versions.
        </p>
        <div class="columns">
          <TextField {...bind('keep.versions')} inputMode="numeric" />
          <TextField {...bind('keep.days')} inputMode="numeric" />
        </div>
        <CheckField {...bind('removeOriginals')} />
        {form.removeOriginals && (
          <>
            <p class={isBuilt ? 'notice' : 'notice bad'}>
              The original templates of retired versions will be permanently deleted with their disks.
            </p>
            <TextField {...bind('graceDays')} inputMode="numeric" />
          </>
        )}
      </Card>
    </div>
  );
}
