import {
  findInstance,
  judgeResolution,
  type Resolution,
  type ResolutionRequest,
} from '../../features/families/resolve/resolution.ts';
import {
  gatherResolution,
  readResolutionFact,
  selectVersion,
  type ResolutionFact,
} from '../../features/families/resolve/resolve-template.ts';
import { RequestError } from '../errors.ts';
import type { ArrangedRead } from '../fields/root-read.ts';

/** The template to clone from, or why there is none. */
export const templateResolution: ArrangedRead<
  ResolutionRequest,
  ResolutionRequest,
  ResolutionFact,
  Resolution
> = {
  kind: 'arranged',
  read: (request) => {
    if (typeof request.node === 'string' || typeof request.clusterId === 'string') return request;
    throw new RequestError('BAD_USER_INPUT', 'say where the clone is to be, by "node" or "clusterId"');
  },
  select: (request, target, { write }) => selectVersion(request, target, write),
  keep: ['Family', 'FamilyChannel', 'FamilyVersion', 'Template', 'Node', 'Cluster', 'ReplicationStep/still'],
  parse: readResolutionFact,
  // What a revocation means depends on the time, and what is not there wants words: the resolver finds both.
  isDoubtful: (facts, request) => {
    const { pointer, instances } = gatherResolution(facts);
    const instance = findInstance(instances, request);
    return !instance?.isCertain || (pointer?.revokedFrom ?? null) !== null;
  },
  arrange: (facts, request) => {
    const { pointer, instances } = gatherResolution(facts);
    const clusterIds = instances.map(({ clusterId }) => clusterId);
    return judgeResolution(request, { pointer, instances, clusterIds: clusterIds.slice(0, 1) }, 0);
  },
};
