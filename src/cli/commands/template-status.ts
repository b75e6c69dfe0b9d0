/** What `template show` prints below a template's properties: its state on each node, problems and previous images. */
import { getDisplayState } from '../../domain/display-state.ts';
import { formatStep } from '../../domain/remedy-commands.ts';
import { mutationStep } from '../../domain/remedy.ts';
import { placementLabels } from '../../domain/state-names.ts';
import { selectTemplateProblems } from '../../domain/template-problems.ts';
import type { ApiClient } from '../api/client.ts';
import { graphql } from '../api/graphql.ts';
import { formatState } from '../output/format.ts';
import { createTable } from '../output/table.ts';
import type { Block } from '../output/writer.ts';
import { describeKeptImages, keptImagesDocument } from './recovery.ts';
import { describeProblems, requestProblems } from './status.ts';

const placementsDocument = graphql(`
  query ($clusterId: String!, $vmid: Int!) {
    template(clusterId: $clusterId, vmid: $vmid) {
      clusterId
      vmid
      state
      isClassTemplate
      replicas {
        clusterId
        vmid
        state
        isClassTemplate
      }
      placements {
        node
        nodeState
        vmid
        status
        integrity
        isOriginal
        cloneable
        required
        reasonCode
        reason
      }
    }
  }
`);

interface TemplateAddress {
  readonly clusterId: string | null;
  readonly vmid: number;
}

type TemplateStatus = TemplateAddress & Awaited<ReturnType<typeof fetchTemplateStatus>>;

/** Fetches a template's placements, problems and previous images. An imported record without a cluster has none. */
export async function fetchTemplateStatus(api: ApiClient, { clusterId, vmid }: TemplateAddress) {
  if (clusterId === null) return { placements: [], problems: [], keptImages: [] };
  const { template } = await api.request(placementsDocument, { clusterId, vmid });
  const { keptImages } = await api.request(keptImagesDocument, { clusterId, vmid });
  const problems = template ? selectTemplateProblems(await requestProblems(api, clusterId), template) : [];
  return { placements: template?.placements ?? [], problems, keptImages };
}

/** Formats the sections that have content, each after an empty line. */
export function describeTemplateStatus(status: TemplateStatus): Block[] {
  const sections = [
    describePlacements(status),
    describeProblems(status.problems),
    describePreviousImages(status),
  ];
  return sections.flatMap((blocks) => (blocks.length > 0 ? ['', ...blocks] : []));
}

function describePlacements({ placements }: TemplateStatus): Block[] {
  const rows = placements.map((placement) => {
    const state = getDisplayState(placement);
    // A node without a copy may still have a VMID reserved for one.
    const vmid = placement.integrity === null ? null : placement.vmid;
    return [placement.node, formatState(state, placementLabels[state].toLowerCase()), vmid];
  });
  return rows.length > 0 ? [createTable(['node', 'state', 'vmid'], rows)] : [];
}

function describePreviousImages({ clusterId, keptImages }: TemplateStatus): Block[] {
  if (clusterId === null || keptImages.length === 0) return [];
  const name = keptImages.find(({ unrecoverableReason }) => unrecoverableReason === null)?.name;
  return [
    'Previous images',
    ...describeKeptImages(keptImages),
    ...(name ? [`To get one back: ${formatStep(mutationStep('recoverTemplate', { clusterId, name }))}`] : []),
  ];
}
