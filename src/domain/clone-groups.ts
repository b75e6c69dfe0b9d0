/** The query for a template's clones and the wording of its result, which the CLI and the dashboard share. */

export const clonesQuery = `
  query TemplateClones($clusterId: String!, $vmid: Int!) {
    templateClones(clusterId: $clusterId, vmid: $vmid) {
      clusterId
      readAt
      images { kind template { vmid name node } clones { ...Clone } }
      possiblyRelated { ...Clone }
      isComplete
      offlineNodes
      unreadableGuests
      seesAllGuests
      caveats
    }
  }
  fragment Clone on TemplateClone { vmid name node status isTemplate evidence baseVmid }
`;

const imageLabels = {
  CURRENT: 'Current image',
  OTHER_VERSION: 'Other version',
  DISPLACED: 'Displaced image',
  PREVIOUS: 'Previous image',
  OUTDATED: 'Outdated image',
  CLASS_BASE: 'Image kept by a class',
  DELETED: 'Image of a deleted original',
};

interface Report<Clone> {
  readonly images: readonly {
    readonly kind: keyof typeof imageLabels;
    readonly template: { readonly name: string; readonly vmid: number };
    readonly clones: readonly Clone[];
  }[];
  readonly possiblyRelated: readonly Clone[];
  readonly isComplete: boolean;
}

/** Returns a titled group for each image, and one for the guests that fit several. An empty group has a note. */
export function groupClones<Clone>({ images, possiblyRelated, isComplete }: Report<Clone>) {
  const subject = images.length > 1 ? 'clones of this image' : 'clones';
  const found = possiblyRelated.length > 0 ? `No confirmed ${subject} found` : `No ${subject} found`;
  const none = isComplete ? `${found}.` : `${found}, but the check is incomplete.`;
  const groups = images.map(({ kind, template, clones }) => ({
    title: `${imageLabels[kind]}: ${template.name} (${template.vmid})`,
    note: clones.length === 0 ? none : undefined,
    clones,
  }));
  if (possiblyRelated.length === 0) return groups;
  const note = 'These guests may descend from one of these images, but there is no proof.';
  return [...groups, { title: 'Possibly related', note, clones: possiblyRelated }];
}

/** Says why a guest is listed. `baseVmid` is the template that a linked clone depends on. */
export function describeEvidence(clone: {
  evidence: 'LINKED' | 'DESCENDANT' | 'POSSIBLE';
  baseVmid: number | null;
}): string {
  if (clone.evidence === 'LINKED') return `Linked clone, prevents deleting ${clone.baseVmid}`;
  return clone.evidence === 'DESCENDANT' ? 'Descends from it' : 'Possibly related';
}

/** Returns the power state of a guest, or `template`. */
export function describeGuestState(clone: { isTemplate: boolean; status: string }): string {
  return clone.isTemplate ? 'template' : clone.status;
}
