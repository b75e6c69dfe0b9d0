/** Extends a scenario with the actions that administrators and guest owners take. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import { z } from 'zod';
import { openCliEnvironment, type CliEnvironment, type CliEnvironmentOptions } from './cli-environment.ts';

type ControlStep = Parameters<CliEnvironment['control']>[0];
type GuestInput = Extract<ControlStep, { do: 'add-guest' }>['guest'];

/** The link between the two clusters of the `link*` worlds. */
export const labToEdge = {
  from: 'lab',
  to: 'edge',
  token: 'link@pve!lab=00000000-0000-4000-8000-000000000003',
};

/** Lets the account list the snippets on `local`, which the standard role cannot. */
export const snippetAccess = { path: '/storage/local', id: 'hub@pve', role: 'PVEDatastoreAdmin' };

/** Returns the definition of a family whose originals are named `<name>-<version>`. */
export function familyOf(name: string, overrides: object = {}): object {
  return {
    name,
    originals: { names: [`${name}-*`] },
    version: { pattern: `${name}-(?<version>.+)` },
    ...overrides,
  };
}

/** Opens a world and closes it when the current test finishes. Actions apply to cluster `lab` by default. */
export async function openScenario(world: string, options: CliEnvironmentOptions = {}) {
  const scenario = await openCliEnvironment(world, options);
  onTestFinished(() => scenario.close());
  return addActions(scenario);
}

/** Adds the actions to an environment that the caller closes, such as one that consecutive tests share. */
export function addActions(scenario: CliEnvironment) {
  return {
    ...scenario,
    ...createGuestActions(scenario),
    run: (...args: string[]) => scenario.hub('replicate', 'run', ...args),
    /** Returns the VMID that `family@channel` resolves to on the node, or null if the lookup fails. */
    resolve: async (name: string, node: string) => {
      const { code, stdout } = await scenario.hub('template', 'resolve', name, '--node', node);
      return code === 0 ? Number(stdout) : null;
    },
    /** Calls the Proxmox API as root, waits for the task if one starts, and returns the response data. */
    admin: async (method: string, path: string, parameters: Record<string, string> = {}, cluster = 'lab') => {
      const data = await callAsRoot(scenario, { method, path, cluster }, parameters);
      if (typeof data === 'string' && data.startsWith('UPID:')) await waitForTask(scenario, cluster, data);
      await scenario.control({ do: 'broadcast', cluster });
      return data;
    },
    /** Deletes the database, but not the secret key. */
    loseDatabase: () => {
      for (const suffix of ['', '-wal', '-shm'])
        rmSync(join(scenario.folder, 'data', `template-hub.db${suffix}`), { force: true });
    },
  };
}

function createGuestActions(scenario: CliEnvironment) {
  let builds = 0;
  /** Runs a control step and makes its result visible in the resource lists. */
  const apply = async (step: ControlStep) => {
    await scenario.control(step);
    for (const { id } of scenario.simulator.state().clusters)
      await scenario.control({ do: 'broadcast', cluster: id });
  };
  return {
    apply,
    guests: (cluster = 'lab') =>
      scenario.simulator.state().clusters.find(({ id }) => id === cluster)?.guests ?? [],
    /** Adds a newly built template, by default on pve1. */
    add: (vmid: number, name: string, overrides: Partial<GuestInput> = {}, cluster = 'lab') => {
      builds += 1;
      const config = {
        smbios1: `uuid=00000000-0000-4000-9000-${String(builds).padStart(12, '0')}`,
        meta: `creation-qemu=9.0.2,ctime=${1_797_000_000 + builds * 3600}`,
        ...overrides.config,
      };
      const disks = [{ key: 'scsi0', storage: 'local-lvm', size: '2G' }];
      return apply({
        do: 'add-guest',
        cluster,
        guest: { vmid, name, node: 'pve1', template: true, disks, ...overrides, config },
      });
    },
    /** Makes a guest look like a backup that `qmrestore --unique` has just restored with a new UUID. */
    logRestore: (vmid: number, node: string) => {
      const time = Math.ceil(scenario.clock.now() / 1000) + 1;
      const task = {
        node,
        type: 'qmrestore',
        id: String(vmid),
        startTime: time,
        endTime: time,
        exitStatus: 'OK',
      };
      return apply({ do: 'add-task', cluster: 'lab', task });
    },
    /** Changes a guest's configuration. A null value deletes the key. */
    set: (vmid: number, config: Record<string, string | null>, cluster = 'lab') =>
      apply({ do: 'set-guest', cluster, vmid, config }),
    delete: (vmid: number, cluster = 'lab') => apply({ do: 'remove-guest', cluster, vmid }),
  };
}

async function callAsRoot(
  scenario: CliEnvironment,
  { method, path, cluster }: { method: string; path: string; cluster: string },
  parameters: Record<string, string> = {},
): Promise<unknown> {
  const encoded = new URLSearchParams(parameters).toString();
  const hasBody = method === 'POST' || method === 'PUT';
  const response = await scenario.drive(
    scenario.simulator.handle({
      cluster,
      method,
      path: `/api2/json${path}${hasBody || !encoded ? '' : `?${encoded}`}`,
      headers: {
        authorization: 'PVEAPIToken=root@pam!admin=00000000-0000-4000-8000-000000000002',
        'content-type': 'application/x-www-form-urlencoded',
      },
      body: hasBody ? encoded : undefined,
    }),
  );
  if (response.status !== 200)
    throw new Error(`${method} ${path} failed: ${response.reason} ${response.body}`);
  return z.object({ data: z.unknown() }).parse(JSON.parse(response.body)).data;
}

async function waitForTask(scenario: CliEnvironment, cluster: string, upid: string): Promise<void> {
  const path = `/nodes/${upid.split(':')[1]}/tasks/${encodeURIComponent(upid)}/status`;
  const statusSchema = z.object({ exitstatus: z.string().optional() });
  for (let seconds = 0; seconds < 3600; seconds += 1) {
    const { exitstatus } = statusSchema.parse(await callAsRoot(scenario, { method: 'GET', path, cluster }));
    if (exitstatus === 'OK') return;
    if (exitstatus !== undefined) throw new Error(`Task ${upid} failed: ${exitstatus}`);
    await scenario.advance(1000);
  }
  throw new Error(`Task ${upid} did not finish within a simulated hour`);
}
