import { mapName } from '../../../domain/name-map.ts';
import { lacksBridge } from '../../../inventory/cluster-facts.ts';
import { compareCopy, describeExpectation, type Expectation } from '../../../inventory/drift.ts';
import { withBridges } from '../../../inventory/settings.ts';
import { draftUpdate, type PlanTemplate, type UpdateDraft } from '../../replication/index.ts';
import { mapNetworkDevices, type Link } from '../link.ts';
import { formatMapping } from './transfer.ts';
import type { LinkPlanInput } from './types.ts';

/** A link copy whose integrity reflects the current settings of its original, if both could be read. */
type ComparedCopy = PlanTemplate & { expected?: Expectation };

/**
 * Compares a link copy with its original, after applying the link's bridge mapping to the original. The inventory's
 * comparison is not enough, because a preview does not record its scan of the source cluster.
 */
export function compareWithOriginal(copy: PlanTemplate, original: PlanTemplate, link: Link): ComparedCopy {
  if (!copy.observed || !original.observed || copy.integrity === 'UNVERIFIED') return copy;
  const { details } = original.observed;
  const { settings, disks, inheritance } = describeExpectation(details);
  const networkDevices = mapNetworkDevices(link, details.needs.networkDevices);
  const expected = {
    settings: withBridges(settings, networkDevices),
    disks,
    inheritance: { ...inheritance, isRemote: true },
  };
  if (original.integrity !== 'VERIFIED') return copy;
  const drift = compareCopy(copy.observed, copy, expected);
  return { ...copy, expected, integrity: 'VERIFIED', integrityCode: null, integrityDetail: null, ...drift };
}

/**
 * Plans the in-place update of a link copy, if the copy has drifted and the link's token may change the
 * affected settings.
 */
export function planCopyUpdate(
  copy: ComparedCopy,
  original: PlanTemplate,
  { link, source, target, failures, request }: LinkPlanInput,
): UpdateDraft | undefined {
  const { observed, expected, integrity } = copy;
  if (integrity !== 'OUTDATED' || !observed || !expected || !original.observed) return undefined;
  const bridges = original.observed.details.needs.networkDevices.map(({ bridge }) => bridge);
  // Planning a transfer reports the missing bridge.
  if (bridges.some((name) => lacksBridge(target.facts, observed.node, mapName(link.bridge, name))))
    return undefined;
  const permissions = target.endpoints.find(({ node }) => node !== undefined)?.permissions;
  const version = target.facts.versions.get(observed.node);
  const draft = draftUpdate(
    { source: original.observed, copy: observed, expected: expected.settings, permissions, version },
    { copy, linkTo: link.to, failures, request, now: source.observation.at },
  );
  if (!draft) return undefined;
  const step = {
    ...draft.step,
    targetNode: draft.step.sourceNode,
    remoteClusterId: link.to,
    remoteNode: observed.node,
    recipe: { ...draft.step.recipe, bridges: formatMapping(bridges, link.bridge) },
  };
  return { ...draft, step };
}
