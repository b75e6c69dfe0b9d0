/** Says what becomes of a template that is adopted as an original. It is pure. */
import type { TemplateRow } from '../../../inventory/template-rows.ts';
import {
  evaluateCluster,
  findTemplateExclusion,
  type ClusterEvaluation,
  type ClusterState,
} from '../../placements/index.ts';

export interface AdoptionEffects {
  /** What becomes of the template and its name. Undefined unless it is an original afterwards. */
  readonly effect?: string;
  /** Set if a family may delete the template afterwards. */
  readonly caution?: string;
}

/** The family that selects the adopted template. */
export interface JoinedFamily {
  readonly name: string;
  readonly removesOriginals: boolean;
}

/** @param adopted - The template's row after the adoption. */
export function describeAdoptedOriginal(
  adopted: TemplateRow,
  { snapshot, catalog }: ClusterState,
  family: JoinedFamily | undefined,
): AdoptionEffects {
  if (family) {
    const caution = `Family ${family.name} has removeOriginals, so it may delete this template after its version is retired.`;
    return {
      effect: `It is then a version of family ${family.name}.`,
      ...(family.removesOriginals && { caution }),
    };
  }
  const templates = snapshot.templates.map((row) => (row.id === adopted.id ? adopted : row));
  return { effect: describeName(adopted, evaluateCluster({ ...snapshot, templates }, catalog)) };
}

function describeName(
  { id, vmid, name }: TemplateRow,
  { sharedNames, originals, policy }: ClusterEvaluation,
): string {
  const shared = sharedNames.find(({ namesakes }) => namesakes.some(({ row }) => row?.id === id));
  const { current, namesakes = [] } = shared ?? {};
  const standing = namesakes.find(({ row }) => row?.id === id)?.standing;
  const advice = 'To use it, give it a name of its own in Proxmox.';
  const stays = `The name ${name} stays with template ${current?.vmid}, so lookups do not return this one`;
  if (standing === 'OTHER_POOL')
    return `${stays}, and its replicas are named namesake-${vmid}-${name}. ${advice}`;
  if (standing === 'DISPLACED') return `${stays}, and it is copied only on request. ${advice}`;
  const others = namesakes.filter(({ row }) => row !== undefined && row.id !== id);
  const displaced = others.filter(
    (other) => other.standing === 'DISPLACED' || other.standing === 'OTHER_POOL',
  );
  const list = (group: typeof others) => group.map((other) => other.vmid).join(', ');
  if (standing === 'CONTESTED')
    return `A template in another pool (${list(others)}) has the name ${name} too, so neither gets it. ${advice}`;
  const original = originals.find((row) => row.id === id);
  const isCopied =
    original !== undefined && findTemplateExclusion(policy, original.profile, false) === undefined;
  const copies = isCopied ? 'and it is copied under that name' : 'but the policy does not copy it by itself';
  if (displaced.length > 0) return `It takes the name ${name} from template ${list(displaced)}, ${copies}.`;
  if (others.length > 0) return `It then shares the name ${name} with template ${list(others)}.`;
  return `Lookups of ${name} then return it, ${copies}.`;
}
