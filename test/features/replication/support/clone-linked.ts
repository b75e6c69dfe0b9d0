import { findGuest } from '../../../../src/guests/inspection.ts';
import { cloneGuest } from '../../../../src/proxmox/endpoints/guest-tasks.ts';
import type { TestEnvironment, TestServer } from '../../../support/environment/environment.ts';
import { clusterId } from './small-world.ts';

export const linkedVmid = 300;

/** Creates a linked clone of a template at `linkedVmid`, as a Proxmox user would. */
export async function cloneLinked(
  environment: TestEnvironment,
  { clients }: TestServer,
  vmid: number,
): Promise<void> {
  const client = clients.get(clusterId);
  if (client === undefined) throw new Error('no client');
  const source = await environment.drive(findGuest(client, vmid));
  if (source === undefined) throw new Error(`no guest ${vmid}`);
  await environment.drive(cloneGuest(client, source, { newid: linkedVmid, full: false }));
  await environment.simulator.control({ do: 'wait-all-tasks' });
}
