/** Compares the effects that a preview lists with what happens to the guests in the simulator. */
import { expect } from 'vitest';
import { z } from 'zod';
import type { openScenario } from '../../../support/environment/scenario.ts';

export type Lab = Awaited<ReturnType<typeof openScenario>>;

export const day = 86_400_000;

export const effectsSchema = z.array(
  z.object({ kind: z.string(), vmid: z.number().nullable(), at: z.string(), message: z.string() }),
);

export async function runHub(lab: Lab, ...args: string[]): Promise<string> {
  const outcome = await lab.hub(...args);
  expect(outcome).toMatchObject({ code: 0 });
  return outcome.stdout;
}

/** Replicates now and eight days later, when every default waiting period has ended. */
export async function passEightDays(lab: Lab): Promise<void> {
  await lab.run();
  await lab.advance(8 * day);
  await lab.run();
}

/** Returns a function that lists what has happened to the present templates, such as `RENAME 100 debian-copy`. */
export function watchTemplates(lab: Lab): () => string[] {
  const read = () =>
    lab
      .guests()
      .map(({ vmid, name, config }) => ({ vmid, name, tags: config['tags'], id: config['smbios1'] }));
  const before = read();
  return () =>
    before
      .flatMap(({ vmid, name, tags, id }) => {
        const after = read().find((guest) => guest.vmid === vmid && guest.id === id);
        if (!after) return `DELETION ${vmid}`;
        return [
          ...(after.name === name ? [] : [`RENAME ${vmid} ${after.name}`]),
          ...(after.tags === tags ? [] : [`TAGS ${vmid}`]),
        ];
      })
      .sort();
}

/** Lists the effects on templates in the format of `watchTemplates`. */
export function summarize(effects: z.output<typeof effectsSchema>): string[] {
  return effects
    .filter(({ vmid }) => vmid !== null)
    .map(({ kind, vmid, message }) =>
      [kind, vmid, ...(/renamed to (\S+)\.$/.exec(message)?.slice(1) ?? [])].join(' '),
    )
    .sort();
}
