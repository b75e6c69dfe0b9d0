/** Runs a problem's `destroy` with the real `sh` and `sha1sum`. A folder stands in for `/etc/pve`, and stubs for `qm` and `pct`. */
import { ok } from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { formatStep } from '../../../src/domain/remedy-commands.ts';
import { getGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import type { GuestKind } from '../../../src/proxmox/guests/address.ts';
import { describeConfigPath, renderConfig } from '../../../src/simulator/engine/guests.ts';
import { listGuests } from '../../campaigns/fault/sweep/world.ts';
import { findProgram } from '../../support/find-program.ts';
import { Administrator } from '../../workflows/support/administrator.ts';
import { publish, settle } from '../../workflows/support/aftermath.ts';
import { listProblems } from '../../workflows/support/diagnosis.ts';
import { paste } from '../../workflows/support/printed-commands.ts';
import { openSimulatedLab, type SimulatedLab } from '../../workflows/support/simulated-lab.ts';

/** Runs a command beside the configuration files of the lab's guests. Returns its exit code and the calls of the stubs. */
function runInShell({ simulator }: SimulatedLab, command: string) {
  ok(findProgram(['sha1sum'], {}), 'This test needs sha1sum. Install GNU coreutils');
  const folder = mkdtempSync(join(tmpdir(), 'template-hub-node-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const { type, node, vmid, config } of listGuests(simulator.state())) {
    const file = join(folder, describeConfigPath(type, node, vmid));
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, renderConfig(new Map(Object.entries(config))));
  }
  writeFileSync(join(folder, 'calls'), '');
  for (const tool of ['qm', 'pct'])
    writeFileSync(join(folder, tool), `#!/bin/sh\necho "${tool} $*" >> calls\n`, { mode: 0o755 });
  const { status } = spawnSync('sh', ['-c', command.replace('/etc/pve/', './')], {
    cwd: folder,
    env: { PATH: [folder, process.env['PATH']].join(delimiter) },
  });
  return { status, calls: readFileSync(join(folder, 'calls'), 'utf8').split('\n').filter(Boolean) };
}

async function openLab(kind: GuestKind) {
  const lab = await openSimulatedLab({ hasTwoNodes: true });
  onTestFinished(() => lab.close());
  return { lab, admin: new Administrator(lab, { kind, replicaSuffix: '-replica' }) };
}

const refused = { status: 1, calls: [] };

describe.each([
  { kind: 'qemu', storedKind: 'QEMU', tool: 'qm' },
  { kind: 'lxc', storedKind: 'LXC', tool: 'pct' },
] as const)('$tool destroy', ({ kind, storedKind, tool }) => {
  test('deletes the damaged original that a problem names, but not its rebuild under the same VMID', async () => {
    const { lab, admin } = await openLab(kind);
    const notes = { description: 'Größe: 100 %\nSecond line' };
    const damaged = await publish(admin, { name: 'noble' });
    await admin.edit(damaged, notes);
    await settle(lab);
    await lab.simulation?.loseDisks(damaged);
    await settle(lab);
    const commands = (await listProblems(lab)).flatMap((problem) => problem.commands);
    const command = commands.find((text) => text.includes(' destroy '));
    ok(command, 'No problem offers to delete the original');
    expect(runInShell(lab, command)).toEqual({ status: 0, calls: [`${tool} destroy ${damaged.vmid}`] });

    await paste(admin, command);
    expect(runInShell(lab, command)).toEqual(refused);

    await admin.edit(await admin.make({ name: 'noble', vmid: damaged.vmid }), notes);
    expect(runInShell(lab, command)).toEqual(refused);
    // The workflows' stand-in for the shell must agree with it.
    await expect(paste(admin, command)).rejects.toThrow('sha1sum');
  });

  test('unprotects the scanned guest, but not the next one with its VMID', async () => {
    const { lab, admin } = await openLab(kind);
    const old = await admin.make({ name: 'noble' });
    const { node, vmid } = old;
    await admin.edit(old, { protection: '1' });
    const { digest: configDigest } = await getGuestConfig(lab.client, old);
    const guest = { node, vmid, kind: storedKind, configDigest };
    const command = formatStep({ kind: 'DESTROY', guest, unprotect: true });
    const calls = [`${tool} set ${vmid} --protection 0`, `${tool} destroy ${vmid}`];
    expect(runInShell(lab, command)).toEqual({ status: 0, calls });

    await paste(admin, `${command} # as root on ${node}`);
    await admin.edit(await admin.make({ name: 'noble', vmid }), { protection: '1' });
    expect(runInShell(lab, command)).toEqual(refused);
  });
});
