/** A lab in real time. Each has a server and a part of the VMID range to itself, so that several can share a cluster. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Clock } from '../../../src/lib/clock.ts';
import { formatEndpoint } from '../../../src/lib/endpoint.ts';
import { clusterId, vmidsPerWorkflow, type Lab, type Labels, type LabSettings } from '../support/lab.ts';
import { formatNamePrefix } from './cleanup.ts';
import type { TestCluster } from './cluster.ts';
import { confineClient, requireInRange } from './confinement.ts';
import { buildConfinedCommand, ServerProcess, type ServerCommand } from './server-process.ts';
import type { Settings } from './settings.ts';
import { isInRange, type VmidRange } from './vmids.ts';

/** What the labs of a run have in common. */
export interface Site {
  readonly settings: Settings;
  readonly cluster: TestCluster;
  readonly labels: Labels;
  /** The Proxmox token of the servers under test. */
  readonly token: string;
  readonly containerArchive: string | undefined;
  readonly clock: Clock;
  /** Interrupts the run. */
  readonly signal: AbortSignal;
}

/** What sets one lab apart from the others. */
export interface LabPlace {
  readonly range: VmidRange;
  readonly namePrefix: string;
  /** For the server's configuration, database and log. */
  readonly folder: string;
}

/**
 * Real tasks are slower, especially side by side. A copy that fails on a storage's lock is also repeated only after
 * five minutes.
 */
const slackMs = 7 * 60_000;

/**
 * Builds a clusters file with which the server trusts, selects and creates only guests in a VMID
 * range, and takes no other guest for a replica.
 */
function buildClustersFile(
  { settings, cluster }: Site,
  { first, last }: VmidRange,
  { policy, families }: LabSettings,
) {
  const vmids = Array.from({ length: vmidsPerWorkflow }, (_, index) => first + index);
  const entry = {
    id: clusterId,
    host: formatEndpoint(settings.endpoint),
    fingerprint: settings.fingerprint,
    trust: { vmidRanges: [{ first, last }] },
    trusted_copies: {},
    replication: {
      ...policy,
      templates: { ...policy?.templates, include: { vmids } },
      nodes: { include: cluster.nodes },
      vmidRange: { first: first + vmidsPerWorkflow, last },
    },
  };
  return { clusters: [entry], families };
}

/** Starts a server. Closing the lab stops it, and leaves the guests. */
export async function openRealLab(
  site: Site,
  { range, namePrefix, folder }: LabPlace,
  settings: LabSettings,
): Promise<Lab & { close(): Promise<void> }> {
  const { cluster, labels, clock, signal } = site;
  mkdirSync(folder);
  writeFileSync(
    join(folder, 'clusters.json'),
    JSON.stringify(buildClustersFile(site, range, settings), null, 2),
  );
  const { program } = site.settings;
  const serverCommand: ServerCommand = program === undefined ? buildConfinedCommand(range) : [program];
  const server = new ServerProcess(folder, serverCommand, {
    [`PVE_TOKEN_${clusterId.toUpperCase()}`]: site.token,
  });
  await server.start();
  let isRunning = true;
  const stop = (cause: 'SIGTERM' | 'SIGKILL') => {
    isRunning = false;
    return server.stop(cause);
  };
  const needSimulator = () => Promise.reject(new Error('This workflow must declare needsSimulatorFor'));
  return {
    client: confineClient(cluster.client, range),
    nodes: cluster.nodes,
    storage: cluster.storage,
    secondStorage: cluster.secondStorage,
    bridge: cluster.bridge,
    firstVmid: range.first,
    namePrefix,
    poolPrefix: formatNamePrefix(range),
    containerArchive: site.containerArchive,
    backupStorage: cluster.backupStorage,
    slackMs,
    isOwnGuest: ({ vmid }) => isInRange(range, vmid),
    isOwnProblem: ({ vmid, message }) => isInRange(range, vmid) || message.includes(namePrefix),
    writeLabel: async (guest, label) => {
      requireInRange(range, guest);
      return labels.writeLabel(guest, label);
    },
    readLabel: async (guest) => {
      requireInRange(range, guest);
      return labels.readLabel(guest);
    },
    query: (source, shape) => server.query(source, shape),
    get: (path, shape) => server.get(path, shape),
    runCommand: (command) => server.runCommand(command),
    stopServer: () => stop('SIGTERM'),
    killServer: () => stop('SIGKILL'),
    startServer: async () => {
      await server.start();
      isRunning = true;
    },
    isServerRunning: () => isRunning,
    now: () => clock.now(),
    sleep: (ms) => clock.sleep(ms, signal),
    skip: needSimulator,
    reboot: needSimulator,
    close: () => stop('SIGKILL'),
  };
}
