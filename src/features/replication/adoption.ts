import { markDescription, stripMarkers } from '../../inventory/lineage/marker.ts';
import type { ClusterObservation, ObservedTemplate } from '../../inventory/observation.ts';
import { listClaims } from '../../inventory/proof/claims.ts';
import { signMarker } from '../../inventory/proof/signature.ts';
import { signProvenMarkers } from '../../inventory/proof/verification.ts';
import type { TemplateRow } from '../../inventory/template-rows.ts';
import { createToken, finalPhases, getCluster, JobError } from '../../jobs/index.ts';
import { updateGuestConfig } from '../../proxmox/endpoints/guest-config.ts';
import { isProxmoxError } from '../../proxmox/errors.ts';
import { planAdoption, rejectAdoption, type Adoption } from './plan/adoption.ts';
import { channelTagPrefix } from './policy/replica-tags.ts';
import type { ReplicationRuntime } from './runtime.ts';
import { scanOnce, type ScanOptions } from './scan.ts';
import type { AdoptionRequest } from './types.ts';

/**
 * Adopts a template and returns its row after a new scan. The guest is updated before the database, so after a
 * crash the next scan completes the adoption from the signed marker.
 *
 * @throws {JobError} `CLUSTER_NOT_FOUND`, `CLUSTER_UNREACHABLE`, `TEMPLATE_NOT_FOUND`, `ADOPTION_NOT_POSSIBLE`,
 * `CONFIRMATION_NEEDED` or `PROXMOX_FAILURE`
 */
export async function adoptTemplate(
  engine: ReplicationRuntime,
  { clusterId, vmid, ...choice }: AdoptionRequest,
): Promise<TemplateRow> {
  const { prisma } = engine.store;
  const cluster = getCluster(engine, clusterId);
  const options = { engine, cluster };
  const observation = await scanUncached(options);
  if (!observation.reachable)
    throw new JobError(
      'CLUSTER_UNREACHABLE',
      `Cannot query cluster "${clusterId}": ${observation.failure?.message}`,
    );
  const rows = await prisma.template.findMany({ where: { clusterId }, orderBy: { id: 'asc' } });
  const row = rows.find((candidate) => candidate.vmid === vmid && candidate.state !== 'MISSING');
  if (row === undefined)
    throw new JobError(
      'TEMPLATE_NOT_FOUND',
      `Template ${vmid} was not found in cluster ${clusterId}. Check the VMID.`,
      { field: ['vmid'] },
    );
  const template = observation.templates.find((candidate) => candidate.vmid === vmid);
  const claim = listClaims(observation).find((candidate) => candidate.vmid === vmid);
  if (!template?.isRead || !claim)
    rejectAdoption(row, `The template cannot be read. Check that node ${row.node} is online.`);
  const step = await prisma.replicationStep.findFirst({
    where: { clusterId, vmid, phase: { notIn: [...finalPhases] } },
  });
  if (step)
    rejectAdoption(
      row,
      `Run ${step.runId} is changing or removing the template. Wait for that run or cancel it.`,
    );

  const token = createToken(engine.random);
  const adoption = planAdoption({ ...choice, row, claim, rows, token, now: new Date(engine.clock.now()) });
  await updateGuest(options, template, adoption);
  // `lastVerifiedAt` prevents a scan that started earlier from overwriting the row.
  const data = { ...adoption.columns, lastVerifiedAt: new Date(engine.clock.now()) };
  await prisma.template.update({ where: { id: row.id }, data });
  await signProvenMarkers(
    { ...engine, client: cluster.client, cache: cluster.cache },
    await scanUncached(options),
  );
  return prisma.template.findUniqueOrThrow({ where: { id: row.id } });
}

async function scanUncached(options: ScanOptions): Promise<ClusterObservation> {
  options.cluster.cache.guests.expire();
  return (await scanOnce(options)).observation;
}

/** Writes the marker, name and tags in one request, which fails if the guest has changed since the scan. */
async function updateGuest(
  { engine, cluster }: ScanOptions,
  template: ObservedTemplate,
  { marker, columns }: Adoption,
): Promise<void> {
  if (marker === undefined) return;
  const { vmid, kind, details } = template;
  const description = marker
    ? markDescription(details?.description, signMarker(engine.store.vault, cluster.id, marker))
    : stripMarkers(details?.description);
  const name = columns.name === template.name ? undefined : columns.name;
  // Other tools select templates by channel tag, so an independent original must not keep the inherited ones.
  const tags = template.tags.filter((tag) => marker !== null || !tag.startsWith(channelTagPrefix));
  const set = {
    description,
    ...(name && { [kind === 'lxc' ? 'hostname' : 'name']: name }),
    ...(tags.length < template.tags.length && { tags: tags.join(';') }),
  };
  try {
    await updateGuestConfig(cluster.client, template, { set, digest: details?.digest });
  } catch (error) {
    if (!isProxmoxError(error)) throw error;
    // Renaming a container requires VM.Config.Network, which the recommended role does not have.
    const advice =
      name && error.code === 'FORBIDDEN' ? `. Rename it to ${name} in Proxmox and try again.` : '';
    throw new JobError('PROXMOX_FAILURE', `Cannot update template ${vmid}: ${error.message}${advice}`, {
      cause: error,
    });
  }
}
