import { mapName } from '../../../domain/name-map.ts';
import { isSelectedByLink } from '../../../domain/template-selector.ts';
import { createStorageMap, findStorageBlockers } from '../../../guests/index.ts';
import { listOnlineNodes } from '../../../inventory/observation.ts';
import { getInheritedPool } from '../../../inventory/rebuilds/pool-claim.ts';
import type { LinkPlan, LinkPlanInput } from './types.ts';

/**
 * Describes the storages that keep every endpoint from receiving a selected template, if any. The plan's reasons are
 * not enough, because it gives only the first one, and none for a template that has its copy.
 */
export function describeMissingStorages(
  { link, source, target }: LinkPlanInput,
  { lines }: LinkPlan,
): string | undefined {
  const map = createStorageMap(target.observation.storages);
  const nodes = listOnlineNodes(target.observation).filter((name) =>
    target.endpoints.some(({ node }) => node === name),
  );
  const planned = new Set(
    lines.flatMap(({ status, sourceVmid }) => (status === 'EXCLUDED' ? [] : sourceVmid)),
  );
  const messages = source.observation.templates
    .map((template) => ({
      ...template,
      inheritedPool: getInheritedPool(template.poolClaim ?? undefined, template.name),
    }))
    .filter((template) => planned.has(template.vmid) && isSelectedByLink(link.templates, template))
    .flatMap(({ kind, details }) => {
      const disks = details?.disks.filter(({ cdrom, unused }) => !cdrom && !unused) ?? [];
      const storages = disks.flatMap(({ storage }) => (storage ? mapName(link.storage, storage) : []));
      const blockers = nodes.map((node) => findStorageBlockers(map, node, { kind, storages }));
      return blockers.some(({ length }) => length === 0) ? [] : blockers.flat().map(({ message }) => message);
    });
  const advice = `Correct the storage in cluster ${link.to} or change the link's "storage" mapping`;
  return messages.length > 0 ? [...new Set(messages), advice].join('. ') : undefined;
}
