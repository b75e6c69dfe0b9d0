import type { ObservedNode } from '../../../inventory/observation.ts';
import { isUntested, newestTestedVersion } from '../../../proxmox/versions.ts';
import { reportOn, type CheckResult } from '../results.ts';

/** Notes the Proxmox VE versions that are newer than any we tested. `contacted` is that of the node that responded. */
export function checkVersions(
  contacted: string,
  nodes: readonly Pick<ObservedNode, 'version'>[],
): CheckResult[] {
  const versions = new Set([contacted, ...nodes.flatMap(({ version }) => version ?? [])]);
  const untested = [...versions].filter(isUntested);
  if (untested.length === 0) return [];
  const message = `Proxmox VE ${untested.join(' and ')} ${untested.length === 1 ? 'is' : 'are'} newer than ${newestTestedVersion}, the newest version that this release was tested with. If something fails, look for an update of Template Hub`;
  return [reportOn('version').note('VERSION_UNTESTED', message)];
}
