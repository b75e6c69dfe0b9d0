/** The parts of the family editor for a family that is built from a cloud image. */
import { useState } from 'preact/hooks';
import { Feedback } from '../../actions/feedback.tsx';
import { bindForm, CheckField, SelectField, TextField } from '../../actions/fields.tsx';
import { usePreview } from '../../actions/use-preview.ts';
import { Commands, ErrorNotice } from '../../components/snippet.tsx';
import { mutate } from '../../live/client.ts';
import { useQuery } from '../../live/queries.ts';
import { useClusters } from '../../live/use-clusters.ts';
import { ImageFacts } from './builds.tsx';
import { checkSourceDocument, presetsDocument, type Definition, type SourceCheck } from './documents.ts';
import { ruleFieldTexts, type RulesForm } from './family-form.ts';

interface SourceFieldsProps {
  readonly form: RulesForm;
  readonly isNew: boolean;
  change(form: RulesForm): void;
}

/** Returns the ID of the cluster that builds, if there is no other to choose. */
export function useOnlyCluster(): string | undefined {
  const clusters = useClusters()?.clusters.filter(({ configured }) => configured) ?? [];
  return clusters.length === 1 ? clusters[0]?.clusterId : undefined;
}

export function SourceFields({ form, isNew, change }: SourceFieldsProps) {
  const bind = bindForm(form, change, ruleFieldTexts);
  const { 'source.image': image, 'source.cluster': cluster } = form;
  const presets = useQuery(presetsDocument, {}, { kinds: [] }).data?.imagePresets ?? [];
  const clusters = (useClusters()?.clusters ?? []).filter(
    ({ clusterId, configured }) => configured || clusterId === cluster,
  );
  const onlyCluster = useOnlyCluster();
  const hasPreset = isNew || image !== '';
  // The name of a new family follows the distribution until the user enters another name.
  const changeImage = (next: string) =>
    change({
      ...form,
      'source.image': next,
      name: isNew && (form.name === '' || form.name === image) ? next : form.name,
    });
  return (
    <>
      {!hasPreset && (
        <p>This family has a custom image source, which can be changed only with the CLI or the API.</p>
      )}
      <div class="columns">
        {hasPreset && (
          <SelectField
            {...bind('source.image')}
            change={changeImage}
            labels={toLabels(
              image,
              presets.map(({ name, title }) => [name, title]),
            )}
          />
        )}
        {cluster !== onlyCluster && (
          <SelectField
            {...bind('source.cluster')}
            labels={toLabels(
              cluster,
              clusters.map(({ clusterId, name }) => [clusterId, name]),
            )}
          />
        )}
      </div>
      <div class="columns">
        <TextField {...bind('source.options.ciuser')} />
        <TextField {...bind('source.options.net0')} />
      </div>
      <TextField {...bind('source.options.sshkeys')} isMultiline />
      {isNew ? (
        <NewSourceFields form={form} change={change} />
      ) : (
        <>
          {hasPreset && <TextField {...bind('source.mirror')} type="url" />}
          <TextField {...bind('source.packages')} />
          <small>Other settings are kept.</small>
        </>
      )}
    </>
  );
}

/** Completes the questions of the setup. The name and mirror are offered because the first build depends on them. */
function NewSourceFields({ form, change }: Omit<SourceFieldsProps, 'isNew'>) {
  const bind = bindForm(form, change, ruleFieldTexts);
  const packages = bind('source.packages');
  return (
    <>
      <CheckField
        name={packages.name}
        label="Install the guest agent"
        hint="It reports IP addresses and shuts VMs down. The build then needs DHCP and the package mirrors."
        value={packages.value !== ''}
        change={(isWanted) => packages.change(isWanted ? 'qemu-guest-agent' : '')}
      />
      <details>
        <summary>Use another name or a mirror</summary>
        <TextField {...bind('name')} />
        <TextField {...bind('source.mirror')} />
      </details>
    </>
  );
}

/** Adds a prompt to the options until one is selected. */
function toLabels(value: string, options: readonly (readonly [string, string])[]): Record<string, string> {
  return { ...(value === '' && { '': 'Choose…' }), ...Object.fromEntries(options) };
}

/**
 * Checks a definition or a saved family on request. Unlike other previews, it does not load as the user types, because
 * a check contacts the publisher and scans the cluster.
 */
export function SourcePreview({ input }: { input?: { family?: string; definition?: Definition } }) {
  const [request, setRequest] = useState<{ input: NonNullable<typeof input>; attempt: number }>();
  const isCurrent = JSON.stringify(request?.input) === JSON.stringify(input);
  const preview = usePreview(isCurrent ? request : undefined, {
    load: async (current) => {
      const payload = await mutate(checkSourceDocument, current.input);
      return { ...payload, plan: payload.check };
    },
    delay: 0,
  });
  const { plan, isLoading } = preview;
  return (
    <div class="source-preview">
      <div aria-live="polite" aria-busy={isLoading}>
        {plan && !isLoading ? (
          <CheckResult check={plan} />
        ) : (
          <p>
            {isLoading
              ? 'Checking the source…'
              : input?.family
                ? 'Check the source to see the commands that fix this.'
                : 'Check the source to find and verify the newest image, and to see whether the cluster can build it. The check builds nothing.'}
          </p>
        )}
      </div>
      <Feedback outcome={preview} />
      <button
        type="button"
        disabled={input === undefined}
        onClick={() => setRequest(input && { input, attempt: (request?.attempt ?? 0) + 1 })}
      >
        Check source
      </button>
    </div>
  );
}

function CheckResult({ check }: { check: SourceCheck }) {
  const { action, version, reasonCode, reason, node, storage, image } = check;
  const isExplained = check.preconditions.some(({ isBlocking, code }) => isBlocking && code === reasonCode);
  return (
    <>
      {reason === null ? (
        <p class={action === 'REVOKED' ? 'notice warn' : 'notice'}>
          {action === 'BUILD' && `A new version will be built on node ${node} and storage ${storage}.`}
          {action === 'UP_TO_DATE' && `Version ${version} already has this image and these settings.`}
          {action === 'REVOKED' && `The newest version, ${version}, was revoked. Waiting for the next image.`}
        </p>
      ) : (
        !isExplained && <ErrorNotice message={reason} />
      )}
      {check.preconditions.map(({ isBlocking, message, commands }) => (
        <div key={message} class={isBlocking ? 'notice bad' : 'notice warn'}>
          <p>{message}</p>
          <Commands commands={commands} label={commands.join('; ')} />
        </div>
      ))}
      {image && (
        <dl class="facts">
          <ImageFacts image={image} />
        </dl>
      )}
    </>
  );
}
