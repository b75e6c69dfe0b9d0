import { freshCopyColumns } from '../inventory/drift.ts';
import { maxDescriptionLength } from '../inventory/lineage/marker.ts';
import {
  diffSettings,
  digestSettings,
  macAddress,
  mapBridges,
  readSettings,
  withoutAppendedDrives,
  writeBaselineNote,
} from '../inventory/settings.ts';
import { fromRowKind } from '../inventory/template-rows.ts';
import {
  startedColumns,
  StepFailure,
  type ConcurrencyGroup,
  type StepContext,
  type StepHandler,
  type StepRow,
} from '../jobs/index.ts';
import type { ProxmoxClient } from '../proxmox/client.ts';
import {
  getGuestConfig,
  updateGuestConfig,
  type GuestConfig,
  type GuestConfigChange,
} from '../proxmox/endpoints/guest-config.ts';
import { outdatedPlan, readSource } from './clone-source.ts';
import { findGuestConfig } from './inspection.ts';
import { completeStep } from './phases/register.ts';
import { isPlannedTemplate } from './planned-guest.ts';
import { readUpdateOptions } from './step-state.ts';

/** Gives UPDATE steps access to copies in other clusters. */
export interface RemoteCopyAccess {
  /** Returns a client that authenticates with the account configured for the cluster. */
  getClient(clusterId: string): ProxmoxClient;
  /** Runs `work` with a client that uses the token of the step's link. */
  withLinkClient(
    step: StepRow,
    signal: AbortSignal,
    work: (client: ProxmoxClient) => Promise<void>,
  ): Promise<void>;
}

/**
 * Creates the handler of UPDATE steps, which give a copy the settings of its original. Values are read when the
 * step runs, so they are never stored. One atomic request makes the change, so there is nothing to roll back.
 */
export function createUpdateStepHandler(remote: RemoteCopyAccess): StepHandler {
  return {
    phases: {
      PLANNED: (context, step) =>
        context.journal.writeStep(step, { phase: 'PREPARING', ...startedColumns(context, step) }),
      PREPARING: (context, step) => updateCopy(context, step, remote),
      ROLLING_BACK: ({ journal, clock }, step) =>
        journal.writeStep(step, { phase: 'CANCELLED', finishedAt: new Date(clock.now()) }),
    },
    uninterruptible: [],
    createsGuest: false,
    concurrencyGroup: () => updateGroup,
  };
}

const updateGroup: ConcurrencyGroup = ({ ready, running, limits }) =>
  ready.slice(0, Math.max(0, limits.perCluster - running.length));

async function updateCopy(context: StepContext, step: StepRow, remote: RemoteCopyAccess): Promise<StepRow> {
  const { signal } = context;
  const { vmid, node, generation, keys, baseline, bridges } = readUpdateOptions(step);
  const address = { vmid, node, kind: fromRowKind(step.guestKind) };
  const client = step.remoteClusterId === null ? context.client : remote.getClient(step.remoteClusterId);
  const source = await readSource(context, step);
  const wanted = mapBridges(source.config.options, bridges);
  const listDiffering = ({ options }: GuestConfig) =>
    diffSettings(readSettings(options), readSettings(wanted));
  const isPending = (config: GuestConfig) => listDiffering(config).some((key) => keys.includes(key));

  let copy = await findGuestConfig(client, address, signal);
  if (copy === undefined) throw outdatedPlan(step, 'SOURCE_CHANGED', `Copy ${vmid} was deleted or moved`);
  if (!(await isPlannedTemplate({ ...context, client }, { address, config: copy }, generation)))
    throw outdatedPlan(step, 'SOURCE_CHANGED', `Copy ${vmid} was replaced`);
  if (isPending(copy)) {
    if (digestSettings(readSettings(copy.options)) !== baseline)
      throw outdatedPlan(step, 'SOURCE_CHANGED', `Copy ${vmid} was edited`);
    const change = { ...computeUpdate(copy, wanted, keys), signal };
    const write = (writer: ProxmoxClient) => {
      context.lease.assertHeld();
      return updateGuestConfig(writer, address, change);
    };
    if (step.remoteClusterId === null) await write(client);
    else await remote.withLinkClient(step, signal, (writer) => write(context.guardClient(writer)));
    copy = await getGuestConfig(client, address, { signal });
  }
  if (isPending(copy)) {
    const message = `Proxmox did not apply the new settings (${keys.join(', ')}) to template ${vmid}.`;
    throw new StepFailure('give-up', { code: 'INCOMPLETE_COPY', message });
  }
  const isCurrent = listDiffering(copy).length === 0;
  return completeStep(context, step, {
    advice: undefined,
    write: async ({ template }, _step, now) => {
      await template.updateMany({
        where: { clusterId: client.clusterId, vmid, integrity: 'OUTDATED' },
        data: isCurrent ? { ...freshCopyColumns, lastVerifiedAt: now } : { configDigest: null },
      });
    },
  });
}

/** Builds the request that sets `keys` to the wanted values and records the new baseline in the notes. */
function computeUpdate(
  copy: GuestConfig,
  wanted: GuestConfig['options'],
  keys: readonly string[],
): GuestConfigChange {
  const changed = keys.flatMap((key): [string, string][] => {
    const value = keepIdentity(key, wanted[key], copy.options[key]);
    return value === undefined ? [] : [[key, value]];
  });
  const unchanged = Object.entries(withoutAppendedDrives(copy.options)).filter(
    ([key]) => !keys.includes(key),
  );
  // Blank the description, because `readSettings` consults the old baseline in it (see `withoutAppendedDrives`).
  const settings = readSettings(Object.fromEntries([...unchanged, ...changed, ['description', '']]));
  const description = writeBaselineNote(copy.description ?? '', settings);
  return {
    set: {
      ...Object.fromEntries(changed),
      ...(description.length <= maxDescriptionLength && { description }),
    },
    remove: keys.filter((key) => !changed.some(([name]) => name === key)),
    digest: copy.digest,
  };
}

/**
 * Returns the value that a copy gets for an option, with the MAC address or UUID of its `current` value. Proxmox
 * generates addresses for new devices (`parse_net` in qemu-server).
 */
function keepIdentity(key: string, wanted: string | undefined, current = ''): string | undefined {
  if (key === 'smbios1') {
    const uuid = current.split(',').filter((part) => part.startsWith('uuid='));
    const others = wanted?.split(',').filter((part) => !part.startsWith('uuid=')) ?? [];
    return [...uuid, ...others].join(',') || undefined;
  }
  if (!/^net\d+$/.test(key)) return wanted;
  const pattern = new RegExp(`=${macAddress.source}(?=,|$)`, 'i');
  const parts = wanted?.replace(pattern, pattern.exec(current)?.[0] ?? '').split(',');
  // `virtio=<MAC>` leaves the model, whereas `hwaddr=<MAC>` would leave a key without a value.
  return parts?.filter((part) => part !== 'hwaddr' && part !== 'macaddr').join(',');
}
