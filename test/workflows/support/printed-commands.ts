/** Runs the commands that a problem prints. Those for a node's shell become requests to Proxmox's API. */
import { equal, ok } from 'node:assert/strict';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { getGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import { deleteGuest } from '../../../src/proxmox/endpoints/guest-tasks.ts';
import { buildPath } from '../../../src/proxmox/http/call.ts';
import { splitGuard, type Guard } from '../../support/remedies.ts';
import type { Administrator } from './administrator.ts';
import { runTask } from './tasks.ts';
import { listRemovedVmids } from './undo-promise.ts';

/** Throws if the command fails, or if the lab does not know it. */
export async function paste(admin: Administrator, command: string): Promise<void> {
  const { guard, rest } = splitGuard(command);
  if (guard) {
    await checkGuard(admin, guard);
    const [chain = '', node] = rest.split(' # as root on ');
    for (const part of chain.split(' && ')) await paste(admin, `${part} # as root on ${node}`);
    return;
  }
  if (/^(qm disk move|pct move-volume) /.test(command)) {
    await moveDisk(admin, command);
    return;
  }
  if (/^(qm|pct) /.test(command)) {
    await changeGuest(admin, command);
    return;
  }
  if (command.startsWith('pveum pool modify ')) {
    await modifyPool(admin, command);
    return;
  }
  const [, file] = /^mv \/etc\/pve\/nodes\/\S+\/(\d+)\.conf \/root\/ #/.exec(command) ?? [];
  const { simulation } = admin.lab;
  if (simulation && file !== undefined) {
    await simulation.setAsideConfiguration(Number(file));
    return;
  }
  ok(command.startsWith('template-hub '), `The lab cannot run "${command}"`);
  admin.undo.noteRemoval(listRemovedVmids(command));
  const { code, stdout, stderr } = await admin.lab.runCommand(command);
  equal(code, 0, `"${command}" failed: ${stdout}${stderr}`);
}

/** The API's digest is the SHA-1 of the configuration file, so it gives the same answer as `sha1sum -c`. */
async function checkGuard({ lab }: Administrator, { digest, ...guest }: Guard): Promise<void> {
  const { client } = lab.linkTarget?.nodes.includes(guest.node) ? lab.linkTarget : lab;
  const config = await getGuestConfig(client, guest);
  equal(digest, config.digest, `sha1sum rejects the configuration of ${guest.vmid}`);
}

async function moveDisk(admin: Administrator, command: string): Promise<void> {
  const pattern = /^(qm|pct) \D+ (\d+) (\w+) (\S+)( --delete 1)? # as root on (\S+)$/;
  const [, program, vmid, drive, storage, deletion, node] = pattern.exec(command) ?? [];
  ok(drive && storage && node, `The lab cannot run "${command}"`);
  const guest = { kind: program === 'qm' ? 'qemu' : 'lxc', node, vmid: Number(vmid) } as const;
  await admin.moveDisk(guest, { drive, storage, deletesSource: deletion !== undefined });
}

async function changeGuest(admin: Administrator, command: string): Promise<void> {
  const pattern = /^(qm|pct) (destroy|set) (\d+)(?: --(\w+) (\S+))? # as root on (\S+)$/;
  const [, program, verb, vmid, option, value, node] = pattern.exec(command) ?? [];
  ok(node !== undefined, `The lab cannot run "${command}"`);
  const guest = { kind: program === 'qm' ? 'qemu' : 'lxc', node, vmid: Number(vmid) } as const;
  const { lab } = admin;
  if (verb === 'destroy' && lab.linkTarget?.nodes.includes(node)) {
    const { client } = lab.linkTarget;
    await runTask({ ...lab, client }, () => deleteGuest(client, guest));
    return;
  }
  if (verb === 'destroy') {
    await admin.delete(guest);
    return;
  }
  ok(option !== undefined && value !== undefined, `"${command}" sets nothing`);
  const original = admin.originals.find((template) => template.vmid === guest.vmid);
  // After a rename, the node lacks the name until its replica arrives.
  if (original) admin.abandon(original.name);
  await admin.edit(guest, { [option]: value });
}

async function modifyPool({ lab }: Administrator, command: string): Promise<void> {
  const [pool = '', ...args] = command.replace(/ #.*/, '').split(' ').slice(3);
  const text = { type: 'string' } as const;
  const { values } = parseArgs({ args, options: { vms: text, delete: text, 'allow-move': text } });
  await lab.client.call({
    method: 'PUT',
    path: buildPath('pools', pool),
    parameters: values,
    schema: z.unknown(),
  });
}
