import { useRoute } from 'preact-iso/router';
import { useQuery } from '../../live/address.ts';
import { may } from '../../live/session.ts';
import { useAnswer } from '../../live/use-answer.ts';
import { Answered } from '../../parts/answered.tsx';
import { ClusterTags } from '../../parts/cluster-tags.tsx';
import { Missing } from '../../parts/missing.tsx';
import { usePageTitle } from '../../parts/page-title.ts';
import { Views } from '../../parts/views.tsx';
import { clusterTexts as texts } from '../../texts/clusters.ts';
import { policyTexts } from '../../texts/policy.ts';
import { ClusterActions } from './cluster-actions.tsx';
import { clusterDocument } from './cluster-document.ts';
import { ClusterState } from './cluster-state.tsx';
import { PolicyEditor } from './policy-editor.tsx';

/** A cluster: how it is, what it has, and how its templates are replicated. */
export function ClusterPage() {
  const { clusterId = '' } = useRoute().params;
  const [query, change] = useQuery();
  const answer = useAnswer(clusterDocument, { clusterId }, { kinds: ['clusters'] });
  usePageTitle(answer.data?.cluster?.name ?? clusterId);
  const view = query['view'] === 'policy' ? 'policy' : 'state';
  return (
    <Answered answer={answer}>
      {({ cluster, server }) =>
        cluster === null ? (
          <Missing text={texts.missing} />
        ) : (
          <>
            <div class="heading">
              <div class="tags">
                <h1>{cluster.name}</h1>
                <ClusterTags cluster={cluster} scanInterval={server.scanInterval} />
              </div>
              <Views
                label={texts.viewsLabel}
                views={texts.views}
                view={view}
                change={(name) => change({ view: name === 'state' ? undefined : name })}
              />
            </div>
            {may('OPERATOR') && cluster.configured && (
              <ClusterActions cluster={cluster} onDone={answer.askAgain} />
            )}
            {view === 'state' && <ClusterState cluster={cluster} />}
            {view === 'policy' && cluster.replicationPolicy === null && (
              <p class="empty">{policyTexts.none}</p>
            )}
            {view === 'policy' && cluster.replicationPolicy && (
              <PolicyEditor cluster={cluster} policy={cluster.replicationPolicy} onSaved={answer.askAgain} />
            )}
          </>
        )
      }
    </Answered>
  );
}
