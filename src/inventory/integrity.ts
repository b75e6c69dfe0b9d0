import type { Integrity, IntegrityCode } from '../../prisma/types.ts';
import { checkDrift, followsSource, type DriftRow } from './drift.ts';
import { checkAccess, isMisplaced } from './exposure.ts';
import { isDataDisk } from './lineage/generation.ts';
import type { Lineage, PolicyRules } from './lineage/lineage.ts';
import {
  readProfile,
  toCandidateFacts,
  toProfile,
  type ProfileRow,
  type TemplateProfile,
} from './lineage/profile.ts';
import { findStandInBlocker, shareFamily, type FamilyLookup } from './lineage/successors.ts';
import { findLinkedOriginal, toLinkCopy } from './link-originals.ts';
import type { ClusterObservation, ObservedTemplate } from './observation.ts';
import { explainVerdict, passesTrust } from './trust/verdict.ts';

/** The result of a template's integrity checks. Only VERIFIED templates are served and copied. */
export interface IntegrityResult {
  integrity: Integrity;
  integrityCode?: IntegrityCode | null;
  /** The reason why the template is not VERIFIED, or is being replaced. May include configuration keys, but never their values. */
  integrityDetail: string | null;
}

/** The columns of a `Template` row that the integrity rules read. */
export type IntegrityRow = DriftRow & ProfileRow;

/** A cluster's scan, rows and lineages. The maps are keyed by VMID. */
export interface IntegrityContext {
  observation: ClusterObservation;
  templatesByVmid: ReadonlyMap<number, ObservedTemplate>;
  rows: ReadonlyMap<number, IntegrityRow>;
  lineages: ReadonlyMap<number, Lineage>;
  findFamily?: FamilyLookup;
  policyRules?: PolicyRules;
}

/** Returns a template's integrity problem, or undefined if the rule finds none. */
type IntegrityRule = (template: ObservedTemplate, context: IntegrityContext) => IntegrityResult | undefined;

/** The rules in order of precedence, which is the order of the `Integrity` enum. */
const rules: readonly IntegrityRule[] = [checkProof, checkTrust, checkRemoteTrust, checkDataDisk, checkCopy];

/**
 * Computes a template's integrity for both the recorder and the planners. A template that the scan could not
 * read keeps its stored integrity.
 */
export function assessIntegrity(vmid: number, context: IntegrityContext): IntegrityResult {
  const template = context.templatesByVmid.get(vmid);
  if (!template?.isRead) {
    const {
      integrity = 'VERIFIED',
      integrityCode = null,
      integrityDetail = null,
    } = context.rows.get(vmid) ?? {};
    return { integrity, integrityCode, integrityDetail };
  }
  for (const rule of rules) {
    const problem = rule(template, context);
    if (problem) return { ...problem, integrityCode: problem.integrityCode ?? null };
  }
  return { integrity: 'VERIFIED', integrityCode: null, integrityDetail: null };
}

/** A replica that was replaced because of its access stays so when its original is edited, and gets no update. */
function checkCopy(template: ObservedTemplate, context: IntegrityContext): IntegrityResult | undefined {
  const drift = checkDrift(template, context);
  if (!drift) return checkAccess(template, context);
  const row = context.rows.get(template.vmid);
  const wasReplaced = drift.integrity === 'OUTDATED' && row?.integrity === 'OUTDATED' && isMisplaced(row);
  const access = wasReplaced ? checkAccess(template, context) : undefined;
  return access ? { ...access, integrity: 'OUTDATED' } : drift;
}

function checkProof({ proof }: ObservedTemplate): IntegrityResult | undefined {
  return proof?.problem
    ? { integrity: 'UNVERIFIED', integrityCode: proof.problemCode, integrityDetail: proof.problem }
    : undefined;
}

/** Marks a link copy and its replicas as untrusted if the original is, or was when it was last seen. */
function checkRemoteTrust(
  { vmid }: ObservedTemplate,
  { observation, templatesByVmid, lineages, rows }: IntegrityContext,
): IntegrityResult | undefined {
  const { role, sourceVmid = vmid, sourceReused } = lineages.get(vmid) ?? {};
  const copy = role === 'replica' && !sourceReused ? sourceVmid : vmid;
  const row = rows.get(copy);
  const origin = lineages.get(copy)?.origin;
  if (!origin) return undefined;
  const original = findLinkedOriginal(
    toLinkCopy(origin, templatesByVmid.get(copy), row),
    observation.originals,
  );
  if (original?.integrity === 'UNTRUSTED') return untrustedOriginal;
  return original?.integrity !== 'VERIFIED' && row?.integrity === 'UNTRUSTED'
    ? { integrity: 'UNTRUSTED', integrityDetail: row.integrityDetail ?? null }
    : undefined;
}

/** Omits the original's VMID, because the reader may have no access to the source cluster. */
export const untrustedOriginal: IntegrityResult = {
  integrity: 'UNTRUSTED',
  integrityCode: null,
  integrityDetail: 'The original template is not trusted in the source cluster',
};

/**
 * Applies the cluster's trust rule, or else their verdicts, to originals. Replicas share the result of their original.
 * Guests that Template Hub created for a link or a class may be in any pool.
 */
function checkTrust(template: ObservedTemplate, context: IntegrityContext): IntegrityResult | undefined {
  const { observation, lineages, templatesByVmid, rows } = context;
  const isOutside = (candidate: ObservedTemplate) => {
    const { role = 'original', marked, origin } = lineages.get(candidate.vmid) ?? {};
    return role === 'original' && !marked && !origin && !passesTrust(observation.trust, candidate);
  };
  const explain = (original: ObservedTemplate | undefined) => {
    if (observation.trust) return "is outside the cluster's trusted pools and VMID ranges";
    return original?.verdict ? explainVerdict(original.verdict) : 'was not trusted';
  };
  if (isOutside(template))
    return { integrity: 'UNTRUSTED', integrityDetail: `The template ${explain(template)}` };

  const { role, sourceVmid, sourceReused } = lineages.get(template.vmid) ?? {};
  if (role !== 'replica' || sourceVmid === undefined) return undefined;
  const source = sourceReused ? undefined : templatesByVmid.get(sourceVmid);
  // Deleting an untrusted original must not make its replicas trusted.
  const isUntrusted = source ? isOutside(source) : rows.get(template.vmid)?.integrity === 'UNTRUSTED';
  return isUntrusted
    ? { integrity: 'UNTRUSTED', integrityDetail: `Original ${sourceVmid} ${explain(source)}` }
    : undefined;
}

/**
 * Reports a template that has no data disk, although one with its name or in its family has or had one. A script whose
 * download fails leaves such a template. Other templates without a disk, which boot from the network, are intact.
 */
function checkDataDisk(template: ObservedTemplate, context: IntegrityContext): IntegrityResult | undefined {
  const { vmid, details } = template;
  const { observation, rows, lineages, findFamily } = context;
  if (!details || details.disks.some(isDataDisk) || followsSource(vmid, context)) return undefined;
  const profile = toProfile(template, rows.get(vmid), observation.at);
  const candidate = { ...profile, ...toCandidateFacts('VERIFIED'), isSelected: true };
  const others: TemplateProfile[] = [
    ...observation.templates
      .filter((other) => other.details && !checkProof(other) && !checkTrust(other, context))
      .map((other) => toProfile(other, rows.get(other.vmid), observation.at)),
    ...[...lineages.values()].flatMap(({ sourceProfile }) => sourceProfile ?? []),
    ...[...rows.values()]
      .filter(({ generation, integrity = 'VERIFIED' }) => generation && toCandidateFacts(integrity).isTrusted)
      // A DISK_MISSING row no longer shows that it once had a disk. Counting one keeps the template DISK_MISSING
      // until it gets a disk or another name.
      .map((row) => readProfile({ ...row, dataDisks: row.integrity === 'DISK_MISSING' ? 1 : row.dataDisks })),
  ];
  const needsDisk = others.some(
    (other) =>
      findStandInBlocker(candidate, other, shareFamily(candidate, other, findFamily)) === 'NO_DATA_DISK',
  );
  if (!needsDisk) return undefined;
  const detached = details.disks.find(({ unused }) => unused);
  const integrityDetail = `The template has no data disk${detached ? `, except the detached ${detached.drive}` : ''}`;
  return { integrity: 'DISK_MISSING', integrityCode: detached ? null : 'EMPTY', integrityDetail };
}
