/** Says what the existing and planned replicas mean for backup jobs and permissions. */
import { getTemplateRole } from '../../../domain/template-role.ts';
import { formatBytes } from '../../../guests/index.ts';
import { unknownFacts } from '../../../inventory/cluster-facts.ts';
import { readProfile } from '../../../inventory/lineage/profile.ts';
import { quoteShell } from '../../../lib/shell.ts';
import type { ProxmoxClient } from '../../../proxmox/client.ts';
import { listBackupJobs, type BackupJob } from '../../../proxmox/endpoints/cluster.ts';
import { requiredTo } from '../../../proxmox/privileges.ts';
import type { ReplicationPolicy } from '../../placements/index.ts';
import type { Plan, PlanInput } from '../../replication/index.ts';
import { tryRequest } from '../client.ts';
import { reportOn, type CheckResult } from '../results.ts';
import { findReplacingVmid, listAccessDifferences, type Replica } from './access.ts';

interface SizedReplica extends Replica {
  bytes: number;
}

/** Checks the backup jobs and the ACL, or says that they were not checked. A single node has no replicas. */
export async function checkSideEffects(
  client: ProxmoxClient,
  { steps, input }: Plan & { input: PlanInput },
  policy: ReplicationPolicy,
): Promise<CheckResult[]> {
  if (input.observation.nodes.length < 2) return [];
  const replaced = new Set(steps.map(({ replacesVmid }) => replacesVmid));
  const originals = input.originals.map(({ profile }) => profile);
  const existing = input.templates.flatMap((row) => {
    const { vmid, node, state, sourceVmid, observed } = row;
    if (getTemplateRole(row) !== 'replica' || !observed || replaced.has(vmid)) return [];
    const copy = { vmid, node, pool: observed.pool, bytes: observed.details.diskBytes };
    if (state !== 'PREVIOUS')
      return { ...copy, sourceVmid: state === 'ORPHANED' ? undefined : (sourceVmid ?? undefined) };
    // This check has no database. A previous image has its original's name, and its marker names the VMID.
    const former = { ...readProfile(row), vmid: observed.details.marker?.source ?? vmid };
    return { ...copy, isPrevious: true, sourceVmid: findReplacingVmid(former, originals) };
  });
  const replicas = [...existing, ...steps.map((step) => ({ ...step, node: step.targetNode }))];
  const jobs = await tryRequest(listBackupJobs(client));
  const backups =
    'value' in jobs
      ? checkBackupJobs(jobs.value, replicas)
      : [reportOn('backups').warn('NOT_CHECKED', `Backup jobs were not checked: ${jobs.failure.message}`)];
  return [...backups, ...checkAccess(input, replicas, policy)];
}

/** Names each enabled job that takes replicas, with their number and provisioned size. */
export function checkBackupJobs(
  jobs: readonly BackupJob[],
  replicas: readonly SizedReplica[],
): CheckResult[] {
  const { pass, note, warn } = reportOn('backups');
  const checks = jobs
    .filter(({ enabled }) => enabled)
    .flatMap((job) => {
      const taken = replicas.filter((replica) => isSelected(job, replica));
      if (taken.length === 0)
        return job.all
          ? note('REPLICAS_BACKED_UP', `Backup job ${job.id} will take new replicas. ${advise(job)}`)
          : [];
      const size = formatBytes(taken.reduce((sum, { bytes }) => sum + bytes, 0));
      const count = taken.length === 1 ? '1 replica' : `${taken.length} replicas`;
      const message = `Backup job ${job.id} would take ${count} (${size}), and never prunes the backups of removed ones. ${advise(job)}`;
      const vmids = taken.flatMap(({ vmid }) => vmid ?? []);
      const exclude = `pvesh set ${quoteShell(`/cluster/backup/${job.id}`)} --all 1 --exclude ${[...job.exclude, ...vmids].join(',')}`;
      return warn('REPLICAS_BACKED_UP', message, job.all && vmids.length > 0 ? [exclude] : []);
    });
  return checks.length > 0 ? checks : [pass('no backup job takes replicas')];
}

/** A job for a pool does not include the pools nested in it. */
function isSelected(job: BackupJob, { vmid = 0, node, pool }: Replica): boolean {
  if (job.node !== undefined && job.node !== node) return false;
  if (job.pool !== undefined) return job.pool === pool;
  return job.all ? !job.exclude.includes(vmid) : job.vmid.includes(vmid);
}

function advise({ all, pool }: BackupJob): string {
  if (all)
    return 'It selects all guests, so a pool cannot keep replicas out. In the job, exclude the VMID of each new replica, or select guests by pool or VMID';
  if (pool === undefined) return 'Remove their VMIDs from the job';
  return `Set the policy's pool to one other than ${pool}, and move existing replicas there`;
}

function checkAccess(
  { originals, facts = unknownFacts }: PlanInput,
  replicas: readonly Replica[],
  policy: ReplicationPolicy,
): CheckResult[] {
  const { pass, note, warn } = reportOn('access');
  if (typeof facts.access !== 'object') {
    const cause =
      facts.access === 'forbidden'
        ? `the account needs ${requiredTo.readCluster} on /access and below`
        : 'a request failed';
    return [
      warn(
        'NOT_CHECKED',
        `Permissions on templates were not checked, so a new replica may stay outside its pool: ${cause}`,
      ),
    ];
  }
  const observed = originals.filter((original) => original.observed);
  const warnings = listAccessDifferences(facts, { sources: observed, replicas }, policy);
  const checks = new Map(
    warnings.map(({ code, message }) => [message, (code === 'REPLICA_GRANT' ? note : warn)(code, message)]),
  );
  return checks.size > 0 ? [...checks.values()] : [pass('the same users can clone originals and replicas')];
}
