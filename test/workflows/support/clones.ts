/** Asks who uses a template, and compares the answer with the labels on the disks. */
import { deepEqual, equal, ok } from 'node:assert/strict';
import { z } from 'zod';
import { listOwnGuests } from './diagnosis.ts';
import { clusterId, type Lab } from './lab.ts';

const cloneShape = z.object({
  vmid: z.int(),
  name: z.string(),
  node: z.string(),
  status: z.string(),
  evidence: z.string(),
  baseVmid: z.int().nullable(),
});

const answerShape = z.object({
  images: z.array(
    z.object({ kind: z.string(), template: z.object({ vmid: z.int() }), clones: z.array(cloneShape) }),
  ),
  possiblyRelated: z.array(cloneShape),
  offlineNodes: z.array(z.string()),
  unreadableGuests: z.int(),
  seesAllGuests: z.boolean(),
  isComplete: z.boolean(),
});

export type Answer = z.infer<typeof answerShape>;

export function queryClones(lab: Lab, vmid: number): Promise<Answer> {
  const clone = Object.keys(cloneShape.shape).join(' ');
  return lab.query(
    `{ result: templateClones(clusterId: "${clusterId}", vmid: ${vmid}) {
      images { kind template { vmid } clones { ${clone} } } possiblyRelated { ${clone} }
      offlineNodes unreadableGuests seesAllGuests isComplete
    } }`,
    answerShape,
  );
}

export function listRows({ images, possiblyRelated }: Answer) {
  return [...images.flatMap(({ clones }) => clones), ...possiblyRelated];
}

/** Returns the kind of the image under which a guest is listed, `POSSIBLE` if under none, or `UNLISTED`. */
export function findPlace({ images, possiblyRelated }: Answer, guest: { vmid: number }): string {
  const groups = [...images, { kind: 'POSSIBLE', clones: possiblyRelated }];
  return groups.find(({ clones }) => clones.some(({ vmid }) => vmid === guest.vmid))?.kind ?? 'UNLISTED';
}

/** Expects that no guest is listed twice, and that each guest under an image has that image on its disk. */
export async function expectTrueDescent(lab: Lab, answer: Answer): Promise<void> {
  const guests = await listOwnGuests(lab);
  const find = (vmid: number) => {
    const guest = guests.find((other) => other.vmid === vmid);
    ok(guest, `${vmid} is listed, but does not exist: ${JSON.stringify(answer)}`);
    return guest;
  };
  const vmids = listRows(answer).map(({ vmid }) => vmid);
  deepEqual(vmids, [...new Set(vmids)], 'No guest may be listed twice');
  for (const { kind, template, clones } of answer.images) {
    for (const { vmid, name, node, evidence } of clones) {
      // On a real cluster, another workflow's guest can have been created in the same second.
      if (evidence === 'POSSIBLE' && !lab.isOwnGuest({ vmid, name })) continue;
      const guest = find(vmid);
      deepEqual({ name, node }, { name: guest.name, node: guest.node });
      // A deleted image has no disk to read, but its clones must agree with each other.
      const [model = template] = kind === 'DELETED' ? clones : [];
      const [found, expected] = [await lab.readLabel(guest), await lab.readLabel(find(model.vmid))];
      equal(
        found,
        expected,
        `${name} has ${found}, but is listed under ${expected}: ${JSON.stringify(answer)}`,
      );
    }
  }
}
