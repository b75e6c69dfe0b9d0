/** Loads the evidence for lineage claims and discards the claims that cannot be verified. */
import { z } from 'zod';
import { updateGuestConfig, type GuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import type { GuestAddress } from '../../proxmox/guests/address.ts';
import { chunk } from '../../store/chunk.ts';
import type { Database } from '../../store/database.ts';
import type { Store } from '../../store/store.ts';
import { ignoreNameNote, keepRegularNames } from '../assigned-name.ts';
import { followAdoptedOriginals } from '../lineage/adoption.ts';
import { markDescription } from '../lineage/marker.ts';
import { keepRecordedGenerations } from '../lineage/recorded-generations.ts';
import { readLinkedOriginals } from '../link-originals.ts';
import { followMoves, hasGeneration, type MoveContext, type ScanMoveContext } from '../moves/evidence.ts';
import type { ClusterObservation, ObservedTemplate } from '../observation.ts';
import { addRebuilds } from '../rebuilds/evidence.ts';
import type { ClusterReader } from '../scan/reader.ts';
import { readClusterAddress, whereInCluster } from '../template-rows.ts';
import { addVerdicts, readTrustRows } from '../trust/judgement.ts';
import { createPermissionReader, type PermissionReader } from '../trust/permissions.ts';
import { listClaims, readClaim } from './claims.ts';
import { backupProof, findOrigin, hasOwnIdentity, isKnownBackup, type GuestOrigin } from './clones.ts';
import { readPins, unreadPin, updatePins, type Pins, type ProofContext } from './first-use.ts';
import { addHistories } from './history.ts';
import { readBuiltIds } from './provenance.ts';
import { isAccepted, isRestored, readOwnMachines, restoredProof, type OwnTemplates } from './restores.ts';
import {
  hashClaim,
  isCopy,
  isMarkerProven,
  proveTemplate,
  evidenceColumns,
  type LineageClaim,
  type Evidence,
  type EvidenceRow,
  type EvidenceStep,
} from './rules.ts';
import { createMarkerSigner, signMarker, verifyMarker } from './signature.ts';

/**
 * Returns the observation with only proven markers and name notes, a `proof` for each template and, without a trust
 * rule, a `verdict` for each original. Every observation must pass through this function before it is recorded or used for a plan.
 */
export async function proveObservation(
  context: ProofContext,
  scanned: ClusterObservation,
  readPermissions: PermissionReader = createPermissionReader(context, scanned.access),
): Promise<ClusterObservation> {
  if (!scanned.reachable) return scanned;
  const observation = await keepGenerations(context, scanned);
  const claims = listClaims(observation);
  const loaded = await loadEvidence(context.store, observation.clusterId, claims);
  const hasSignatures = loaded.some(({ claim, key }) => key && claim.marker?.guest !== undefined);
  const { trustSources: sources } = context;
  const pins = await updatePins(context, { observation, claims, hasSignatures, readPermissions });
  const own = await readOwnTemplates(context.store, observation, loaded);
  const originals = await readLinkedOriginals(context.store.prisma, observation.clusterId);
  const origins = new Map<number, GuestOrigin | undefined>();
  for (const template of listPossibleClones(observation, { loaded, own }))
    origins.set(template.vmid, await findOrigin(context, template, observation));
  const proven = applyEvidence({ ...observation, originals }, { loaded, pins, own, origins });
  const dated = await addHistories(
    context,
    proven,
    new Map(loaded.map(({ claim, row }) => [claim.vmid, row])),
  );
  const rows = await readTrustRows(context.store, dated.clusterId);
  const judgement = { rows, built: own.built, sources, readPermissions };
  return addRebuilds(
    context.store.prisma,
    dated.trust ? dated : await addVerdicts(dated, judgement),
    judgement,
  );
}

/**
 * Lists the new templates that have inherited a marker and show no sign of being a restored backup. Their task history
 * decides whether they are clones (see `findOrigin`).
 */
function listPossibleClones(
  { templates }: ClusterObservation,
  { loaded, own }: Pick<ClusterEvidence, 'loaded' | 'own'>,
): ObservedTemplate[] {
  return loaded
    .filter(
      ({ claim, row }) =>
        claim.inherited !== undefined && !isAccepted(claim, row) && !isKnownBackup(claim, row),
    )
    .flatMap(({ claim }) => {
      const template = templates.find(({ vmid }) => vmid === claim.vmid);
      const isShared = (machineId: string) =>
        own?.machines.has(machineId) === true ||
        templates.some(
          ({ vmid, details }) => details?.machineId === machineId && details.marker && vmid !== claim.vmid,
        );
      return template && hasOwnIdentity(claim, template.details?.machineId, isShared) ? template : [];
    });
}

async function readOwnTemplates(
  store: Store,
  observation: ClusterObservation,
  loaded: ClusterEvidence['loaded'],
): Promise<OwnTemplates> {
  const built = await readBuiltIds(store, observation);
  if (loaded.every(({ claim, row }) => isAccepted(claim, row))) return { built, machines: new Set() };
  return { built, machines: await readOwnMachines(store.prisma, observation.clusterId, built) };
}

async function keepGenerations(context: ScanMoveContext & { store: Store }, scanned: ClusterObservation) {
  const { prisma, vault } = context.store;
  const signer = createMarkerSigner(vault);
  const observation = await keepRecordedGenerations(
    prisma,
    scanned,
    (marker) => verifyMarker(signer, scanned.clusterId, marker) !== undefined,
  );
  return keepRegularNames(prisma, await followMoves(context, observation));
}

/** Reads from the database, or returns undefined if there is no usable database. */
export type StoreReader = <Result>(read: (store: Store) => Promise<Result>) => Promise<Result | undefined>;

/**
 * Works like `proveObservation`, but writes nothing and trusts nothing new on first use.
 *
 * @param options.trustedCopies - The pins that apply before the cluster's first scan.
 */
export async function previewProof(
  scanned: ClusterObservation,
  { readStore, trustedCopies = {} }: { readStore?: StoreReader; trustedCopies?: Pins },
): Promise<ClusterObservation> {
  const { clusterId } = scanned;
  const observation =
    (await readStore?.((store) => keepGenerations({ store }, scanned))) ??
    (await keepRecordedGenerations(undefined, scanned, () => false));
  const claims = listClaims(observation);
  const stored = await readStore?.(async (store) => {
    const loaded = await loadEvidence(store, clusterId, claims);
    const own = await readOwnTemplates(store, observation, loaded);
    return { loaded, own, pins: await readPins(store.prisma, clusterId) };
  });
  const loaded = stored?.loaded ?? claims.map((claim) => ({ claim, steps: [] }));
  const evidence = { loaded, pins: stored?.pins ?? trustedCopies, own: stored?.own };
  const origins = new Map(
    listPossibleClones(observation, evidence).map(({ vmid }) => [vmid, 'clone'] as const),
  );
  return applyEvidence(observation, { ...evidence, origins });
}

/** Adds the verdicts to the result of `previewProof`, unless the cluster has a trust rule. Writes nothing. */
export async function previewVerdicts(
  proven: ClusterObservation,
  { readStore, readPermissions }: { readStore?: StoreReader; readPermissions: PermissionReader },
): Promise<ClusterObservation> {
  if (proven.trust) return proven;
  const stored = await readStore?.(async (store) => ({
    rows: await readTrustRows(store, proven.clusterId),
    built: await readBuiltIds(store, proven),
  }));
  return addVerdicts(proven, { rows: [], built: new Set(), ...stored, readPermissions });
}

interface ClusterEvidence {
  loaded: readonly (Evidence & { claim: LineageClaim })[];
  pins: Pins;
  own: OwnTemplates | undefined;
  /** Where the new templates with an inherited marker came from, by VMID (see `clones.ts`). */
  origins: ReadonlyMap<number, GuestOrigin | undefined>;
}

function applyEvidence(
  scanned: ClusterObservation,
  { loaded, pins, own, origins }: ClusterEvidence,
): ClusterObservation {
  const evidence = new Map(loaded.map((item) => [item.claim.vmid, { ...item, pin: pins[item.claim.vmid] }]));
  const restored = new Set(
    scanned.templates.flatMap(({ vmid, details }) => {
      const found = evidence.get(vmid);
      if (!own || !details || !found || !isRestored(details, found, own)) return [];
      return proveTemplate(found.claim, found).evidence === 'none' ? vmid : [];
    }),
  );
  const hasProvenOrigin = ({ vmid, details }: ObservedTemplate) => {
    const found = evidence.get(vmid);
    // Include the row's build ID. A built template that was just modified has a new generation, but must still count as
    // built by Template Hub, so that it can be renamed and lose its alias.
    const ids = [details?.generation, ...(details?.equivalentGenerations ?? []), found?.row?.buildId];
    return (
      restored.has(vmid) ||
      ids.some((id) => id && own?.built.has(id)) ||
      (found && proveTemplate(found.claim, found).evidence !== 'none')
    );
  };
  const named = scanned.templates.map((template) =>
    template.details?.assignedName && !hasProvenOrigin(template) ? ignoreNameNote(template) : template,
  );
  // A name can be a claim too (`<name>-replica-<node>`), so list the claims again now that unproven name notes are
  // discarded.
  const observation = { ...scanned, templates: named };
  const cases = new Map(
    listClaims(observation).map((claim) => [claim.vmid, { steps: [], ...evidence.get(claim.vmid), claim }]),
  );
  const sources = new Set(
    [...cases.values()].flatMap(({ claim, ...found }) =>
      isMarkerProven(claim, found) ? `${claim.marker?.source}/${claim.marker?.generation}` : [],
    ),
  );
  const templates = observation.templates.map((template): ObservedTemplate => {
    const { vmid, details } = template;
    const found = cases.get(vmid);
    if (!found || !details)
      return { ...template, proof: { evidence: pins[vmid] === unreadPin ? 'name' : 'row' } };
    if (restored.has(vmid))
      return { ...template, proof: restoredProof, details: { ...details, marker: undefined } };
    const hasCopies = !found.claim.marker && sources.has(`${vmid}/${details.generation}`);
    const origin = isKnownBackup(found.claim, found.row) ? 'backup' : origins.get(vmid);
    const claim = origin === 'clone' ? { ...found.claim, inherited: undefined } : found.claim;
    const { marker, ...proof } = proveTemplate(claim, { ...found, hasCopies });
    const isBackup = origin === 'backup' && proof.problem !== undefined;
    return { ...template, proof: isBackup ? backupProof : proof, details: { ...details, marker } };
  });
  return { ...observation, templates: followAdoptedOriginals(templates) };
}

/** Returns whether a guest that was read outside a scan has a proven marker. */
export async function hasProvenMarker(
  context: MoveContext & { store: Store },
  { address, config }: { address: GuestAddress; config: GuestConfig },
): Promise<boolean> {
  const { store } = context;
  const { clusterId } = context.client;
  const claim = readClaim(clusterId, address, config);
  const [evidence] = await loadEvidence(store, clusterId, [claim]);
  const pin = (await readPins(store.prisma, clusterId))?.[claim.vmid];
  const recorded = evidence?.row?.generation;
  const isRecorded = recorded && (await hasGeneration(context, { address, config }, recorded));
  const generation = isRecorded ? recorded : claim.generation;
  return (
    evidence !== undefined &&
    isMarkerProven({ ...claim, generation }, { ...evidence, pin: pin === unreadPin ? hashClaim(claim) : pin })
  );
}

/**
 * Signs the proven markers that the current key does not verify, as after an upgrade, a key rotation or trust
 * on first use. A Proxmox error is logged, and the next run tries again.
 */
export async function signProvenMarkers(
  { store, client, reader, logger, signal }: ProofContext & { reader: ClusterReader },
  { clusterId, templates }: ClusterObservation,
): Promise<void> {
  for (const template of templates) {
    const { vmid, isRead, details, proof } = template;
    if (!isRead || !details || !proof?.unsigned || details.lock !== undefined) continue;
    if (!store.vault.canEncrypt && !proof.isRedirected) continue;
    const description = markDescription(
      details.description,
      signMarker(store.vault, clusterId, proof.unsigned),
    );
    try {
      await updateGuestConfig(client, template, { set: { description }, digest: details.digest, signal });
    } catch (error) {
      if (!isProxmoxError(error)) throw error;
      logger.warn({ clusterId, vmid, code: error.code }, `Failed to sign a lineage marker: ${error.message}`);
    }
    reader.note('reading-outdated', { vmids: [vmid] });
  }
}

async function loadEvidence(
  { prisma, vault }: Store,
  clusterId: string,
  claims: readonly LineageClaim[],
): Promise<(Evidence & { claim: LineageClaim })[]> {
  const known = await readRows(prisma, clusterId, claims);
  const unrecorded = claims.filter(({ vmid, marker, generation }) => {
    const row = known.get(vmid);
    return row && isCopy(row) ? row.generation !== generation : marker !== undefined;
  });
  const steps = await readSteps(prisma, clusterId, unrecorded);
  // Read the rows again. If a step finished between the two queries above, it would be DONE without a template row,
  // which looks as if its template had been removed.
  const rows = steps.length === 0 ? known : await readRows(prisma, clusterId, claims);
  const signer = createMarkerSigner(vault);
  return claims.map((claim) => ({
    claim,
    row: rows.get(claim.vmid),
    steps: steps.filter(({ vmid, token }) => vmid === claim.vmid || token === claim.marker?.token),
    key: claim.marker && verifyMarker(signer, clusterId, claim.marker),
  }));
}

async function readRows(
  database: Database,
  id: string,
  claims: readonly LineageClaim[],
): Promise<Map<number, EvidenceRow>> {
  const host = (await readClusterAddress(database, id)) ?? '';
  const rows = await database.template.findMany({
    where: {
      ...whereInCluster({ id, host }),
      state: { not: 'MISSING' },
      ...(claims.length === 1 && { vmid: claims[0]?.vmid }),
    },
    select: evidenceColumns,
  });
  // If imported rows share a VMID, the row with lineage is used.
  return new Map([...rows, ...rows.filter(isCopy)].map((row) => [row.vmid, row]));
}

const stepStateSchema = z.object({ identity: z.string().optional() });

async function readSteps(
  database: Database,
  clusterId: string,
  claims: readonly LineageClaim[],
): Promise<EvidenceStep[]> {
  const steps: EvidenceStep[] = [];
  for (const batch of chunk(claims)) {
    const vmids = { in: batch.map(({ vmid }) => vmid) };
    const tokens = { in: batch.flatMap(({ marker }) => marker?.token ?? []) };
    const rows = await database.replicationStep.findMany({
      where: {
        OR: [
          { clusterId, vmid: vmids },
          { remoteClusterId: clusterId, remoteVmid: vmids },
          { clusterId, token: tokens },
        ],
      },
      orderBy: { id: 'asc' },
    });
    for (const row of rows.filter(({ kind }) => kind !== 'REMOVE'))
      steps.push({
        token: row.token,
        sourceVmid: row.sourceVmid,
        vmid: row.clusterId === clusterId ? row.vmid : row.remoteVmid,
        isDone: row.phase === 'DONE',
        identity: stepStateSchema.parse(JSON.parse(row.parameters)).identity,
      });
  }
  return steps;
}
