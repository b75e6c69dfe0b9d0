import { matchesSelector } from '../../../domain/template-selector.ts';
import { ActionButton } from '../../actions/action.tsx';
import { mutate, send } from '../../live/client.ts';
import type { TemplateRow } from '../../live/fragments.ts';
import { graphql } from '../../live/graphql.ts';
import { canActAs } from '../../live/session.ts';
import { policyFields, setPolicyDocument, toForm, toInput, type Policy } from '../policy/policy-form.ts';
import { hasReplicas } from './filter.ts';

const policyDocument = graphql(
  `
    query CurrentPolicy($clusterId: String!) {
      cluster(clusterId: $clusterId) {
        replicationPolicy {
          ...Policy
        }
      }
    }
  `,
  [policyFields],
);

/** Reads the policy itself, because a node that still has its replica reports no exclusion. */
export function isExcluded({ vmid, versionedName, tags, pool }: TemplateRow, { templates }: Policy): boolean {
  return matchesSelector(templates.exclude, { vmid, name: versionedName, tags, pool: pool ?? undefined });
}

function withoutExcludedName(policy: Policy, name: string): Policy {
  const { include, exclude } = policy.templates;
  const names = exclude.names.filter((other) => other !== name);
  return { ...policy, templates: { include, exclude: { ...exclude, names } } };
}

interface StoppedNoticeProps {
  readonly template: TemplateRow;
  readonly policy: Policy;
  onResumed(): Promise<void>;
}

/** Shows a notice if the policy excludes an original, and offers to resume copying. */
export function StoppedNotice({ template, policy, onResumed }: StoppedNoticeProps) {
  const clusterId = template.clusterId ?? '';
  const name = template.versionedName;
  if (!isExcluded(template, policy)) return null;
  // The button only undoes "Stop copying". A pattern, a tag or the clusters file affects other templates too.
  const canResume = policy.source === 'STORED' && !isExcluded(template, withoutExcludedName(policy, name));
  const resume = async () => {
    // Saving replaces the whole policy, which may have changed since the page was loaded.
    const { cluster } = await send(policyDocument, { clusterId });
    const resumed = withoutExcludedName(cluster?.replicationPolicy ?? policy, name);
    const outcome = await mutate(setPolicyDocument, {
      clusterId,
      policy: toInput(toForm(resumed)),
      expectedDigest: resumed.digest,
    });
    await onResumed();
    return outcome;
  };
  return (
    <div class="notice">
      <p>
        <strong>Copying has stopped.</strong> The{' '}
        <a href={`/clusters/${encodeURIComponent(clusterId)}?view=policy`}>replication policy</a> excludes
        this template. {hasReplicas(template) && 'Its replicas stay until you remove them. '}
        {!canResume && 'To resume, change its exclusions.'}
      </p>
      {canActAs('ADMIN') && canResume && (
        <ActionButton action={resume} success="Copying resumed.">
          Resume copying
        </ActionButton>
      )}
    </div>
  );
}
