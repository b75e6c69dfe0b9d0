/** Finds local storage that is marked as shared. The flag only declares that all nodes see the same content. */
import { isCopiedDisk } from '../../../inventory/lineage/generation.ts';
import type { ClusterObservation } from '../../../inventory/observation.ts';
import { describeError } from '../../../lib/hub-error.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listGuestDisks } from '../../../proxmox/endpoints/storages.ts';
import { tryRequest } from '../client.ts';
import { reportOn, type CheckResult } from '../results.ts';

const { warn } = reportOn('storages');

/** The storage types on which the administrator sets the flag. */
const declaredTypes = new Set(['dir', 'lvm', 'btrfs']);

/** A storage that is marked as shared, the nodes on which it is active, and a template with a disk on it. */
interface Sample {
  readonly storage: string;
  readonly nodes: readonly string[];
  readonly vmid: number;
  name: string;
}

/** Lists one template's disks on every node of each such storage, and reports the storages where they differ. */
export async function checkSharedStorages(
  client: ProxmoxClient,
  observation: Pick<ClusterObservation, 'storages' | 'templates'>,
): Promise<CheckResult[]> {
  const checks = chooseSamples(observation).map(async (sample): Promise<CheckResult[]> => {
    const { storage, nodes, vmid } = sample;
    const hasDisk = async (node: string) =>
      (await listGuestDisks(client, { node, storage }, { vmid })).length > 0;
    const result = await tryRequest(Promise.all(nodes.map(hasDisk)));
    if ('failure' in result)
      return [
        warn('CHECK_FAILED', `cannot check that ${storage} is shared: ${describeError(result.failure)}`),
      ];
    return checkSample(
      sample,
      nodes.filter((_, index) => !result.value[index]),
    );
  });
  return (await Promise.all(checks)).flat();
}

function chooseSamples({
  storages,
  templates,
}: Pick<ClusterObservation, 'storages' | 'templates'>): Sample[] {
  const declared = storages.filter(({ shared, active, type }) => shared && active && declaredTypes.has(type));
  return [...Map.groupBy(declared, ({ name }) => name)].flatMap(([storage, places]) => {
    const nodes = places.map(({ node }) => node);
    const template = templates.find(
      ({ node, details }) =>
        nodes.includes(node) && details?.disks.some((disk) => isCopiedDisk(disk) && disk.storage === storage),
    );
    return template && nodes.length > 1 ? { storage, nodes, vmid: template.vmid, name: template.name } : [];
  });
}

function checkSample({ storage, nodes, vmid, name }: Sample, lacking: readonly string[]): CheckResult[] {
  // A disk that no node lists is lost or hidden from the account, which says nothing about the storage.
  if (lacking.length === 0 || lacking.length === nodes.length) return [];
  const message = `${storage} is marked as shared, but the disk of ${name} (${vmid}) is missing on ${lacking.join(', ')}, so clones cannot start there: untick "Shared" if each node has its own ${storage}, or else mount it on every node`;
  return [warn('STORAGE_NOT_SHARED', message, [`pvesm set ${quoteShell(storage)} --shared 0`])];
}
