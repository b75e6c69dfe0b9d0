/** What a plan says about originals that share a name. */
import type { Reason } from '../../../domain/reason.ts';
import {
  describeSeparateBuilds,
  findSeparateBuilds,
  groupMergedOriginals,
  hasBuildDate,
} from '../../placements/index.ts';
import type { EvaluatedScan, PlanOriginal } from './evaluated-scan.ts';
import { listExcludedReplicas } from './excluded-replicas.ts';

/**
 * Returns one note for each group of originals that `sameName: merge` treats as one template. The note lists the
 * originals and any surplus replicas of them.
 */
export function listSameNameNotes(scan: EvaluatedScan): string[] {
  const merged = scan.originals.filter(({ mergedWith }) => mergedWith.length > 0);
  const excluded = merged.length > 0 ? listExcludedReplicas(scan) : [];
  return groupMergedOriginals(merged).flatMap((members) => {
    const [first] = members;
    if (!first) return [];
    const group = [first, ...listSameNames(first, scan)];
    const builds = findSeparateBuilds(members.filter(hasBuildDate), scan.evaluation.firstScanAt);
    const advice = builds
      ? `${describeSeparateBuilds(builds)}. If they are equal, acknowledge the warning in "template-hub status"`
      : 'If they are unrelated, rename them or set sameName: separate in the policy';
    const note = `The templates named ${first.name} (${formatPlaces(group)}) count as one, so only a node without that name gets a replica. ${advice}.`;
    const surplus = excluded.flatMap((copy) =>
      group.some(({ vmid }) => vmid === copy.sourceVmid) ? copy.vmid : [],
    );
    if (surplus.length === 0) return note;
    return `${note} Their surplus replicas (${surplus.join(', ')}) count as excluded, and "template-hub replicate remove" can remove them.`;
  });
}

/** Warns that originals with the same name are replicated separately, which is rarely intended. */
export function listSameNameWarnings(vmid: number, scan: EvaluatedScan): Reason[] {
  if (scan.policy.sameName === 'merge') return [];
  const original = scan.originals.find((other) => other.vmid === vmid);
  if (!original?.sameNames.length) return [];
  const places = formatPlaces([original, ...listSameNames(original, scan)]);
  const message = `Several templates are named ${original.name} (${places}), and each is replicated separately. If they are copies of the same template, set sameName: merge in the policy`;
  return [{ code: 'SAME_NAME', message }];
}

export function listSameNames({ sameNames }: PlanOriginal, { originals }: EvaluatedScan): PlanOriginal[] {
  return sameNames.flatMap((vmid) => originals.find((other) => other.vmid === vmid) ?? []);
}

function formatPlaces(originals: readonly PlanOriginal[]): string {
  return originals.map(({ vmid, node }) => `${vmid} on ${node}`).join(', ');
}
