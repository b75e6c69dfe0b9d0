/** A build script, and the steps of the guide to recovery. */
import { deepEqual, equal, notEqual, ok } from 'node:assert/strict';
import { z } from 'zod';
import { getGuestConfig } from '../../../src/proxmox/endpoints/guest-config.ts';
import type { Administrator, NewTemplate } from './administrator.ts';
import { clusterId, type Lab } from './lab.ts';
import type { Template } from './observer.ts';
import { paste } from './printed-commands.ts';

const minute = 60_000;
export const recipe = { name: 'noble', pool: 'templates', tags: 'linux' };

export type Changes = Pick<NewTemplate, 'sizeMib' | 'boot' | 'hasSecondDisk'>;

/** Makes the template, and waits until every node has it. */
export async function build(admin: Administrator, changes: Partial<NewTemplate> = {}): Promise<Template> {
  const template = await admin.make({ ...recipe, ...changes });
  await admin.expectServed();
  return template;
}

/** The user's script, which knows the template only by its VMID and node. */
export async function runScript(admin: Administrator, old: Template, changes?: Changes): Promise<Template> {
  await admin.delete(old);
  return build(admin, { ...changes, vmid: old.vmid, installMs: minute / 2 });
}

/** Chooses a copy by the listed dates, as a person does who knows when the template last worked (epoch milliseconds). */
export async function chooseCopy(lab: Lab, name: string, workedAt: number): Promise<number> {
  const images = await lab.query(
    `{ result: keptImages(clusterId: "${clusterId}", name: "${name}") { since until copy { vmid } } }`,
    z.array(z.object({ since: z.string(), until: z.string(), copy: z.object({ vmid: z.int() }) })),
  );
  const [image, other] = images.filter(
    ({ since, until }) => Date.parse(since) <= workedAt && workedAt < Date.parse(until),
  );
  const time = new Date(workedAt).toISOString();
  ok(image && !other, `Exactly one image must have been in use at ${time}: ${JSON.stringify(images)}`);
  return image.copy.vmid;
}

/** Follows the guide: asks for the copy, and deletes the bad build as the refusal says. Returns the command to repeat. */
export async function deleteBadBuild(
  admin: Administrator,
  { name }: Template,
  workedAt: number,
): Promise<string> {
  const command = `template-hub template recover ${name} --from ${await chooseCopy(admin.lab, name, workedAt)}`;
  const { code, stderr } = await admin.lab.runCommand(command);
  notEqual(code, 0, 'The bad build must not be deleted for us');
  const [, node, deletion] = /Proxmox node (\S+):\s+((?:qm|pct) destroy \d+)/.exec(stderr) ?? [];
  ok(deletion, `The refusal prints no command that deletes the bad build: ${stderr}`);
  await paste(admin, `${deletion} # as root on ${node}`);
  return command;
}

/** Expects that the original is as it was, that every node has its image without a warning, and that the script renews them all. */
export async function expectRecovered(
  admin: Administrator,
  good: Template,
  changes: Changes = {},
): Promise<void> {
  const { client, nodes } = admin.lab;
  admin.noteRecovered(good);
  await admin.expectServed();
  deepEqual((await getGuestConfig(client, good)).tags, [recipe.tags]);
  for (const node of nodes) {
    const { disks } = await getGuestConfig(client, await admin.resolve(recipe.name, node));
    equal(disks.length, changes.hasSecondDisk ? 2 : 1, `The template on ${node} must have all disks`);
  }
  await runScript(admin, good, changes);
}
