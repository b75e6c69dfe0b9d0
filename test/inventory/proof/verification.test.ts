import { assert, expect, it } from 'vitest';
import { formatMarker } from '../../../src/inventory/lineage/marker.ts';
import { listClaims } from '../../../src/inventory/proof/claims.ts';
import { hashClaim } from '../../../src/inventory/proof/rules.ts';
import { previewProof, signProvenMarkers } from '../../../src/inventory/proof/verification.ts';
import { createVault } from '../../../src/lib/vault.ts';
import { cluster, template } from '../../features/replication/plan/support/observed.ts';

it('previewProof keeps the generation under which the replicas know a UEFI template', async () => {
  const config = { efidisk0: 'local:100/base-100-disk-0.raw,size=4M', smbios1: 'uuid=100' };
  const original = template({ vmid: 100, node: 'pve1', config });
  const { generation: current, equivalentGenerations } = original.details ?? {};
  const generation = equivalentGenerations?.find((id) => id !== current);
  assert(generation);
  const replica = template({ vmid: 201, node: 'pve2', marker: { generation } });
  const { templates } = await previewProof(cluster(original, replica), {});
  expect(templates.find(({ vmid }) => vmid === 100)?.details?.generation).toBe(generation);
});

/** Returns a template as the scan reads it if its notes give `name` in place of `assignedName`. */
function withNameNote(observed: ReturnType<typeof template>, name: string, assignedName: string) {
  assert(observed.details);
  const { marker } = observed.details;
  const description = marker ? formatMarker(marker) : '';
  return { ...observed, name, details: { ...observed.details, description, assignedName } };
}

it.each([
  ['with a proven marker', true, { name: 'regular', assignedName: 'ubuntu' }],
  ['with an unproven marker', false, { name: 'ubuntu', assignedName: undefined }],
])('the names of a template %s', async (_title, isPinned, expected) => {
  const observation = cluster(
    withNameNote(template({ vmid: 201, node: 'pve2', marker: {} }), 'regular', 'ubuntu'),
  );
  const pins = listClaims(observation).map((claim) => [claim.vmid, hashClaim(claim)] as const);
  const trustedCopies = Object.fromEntries(isPinned ? pins : []);
  const [proven] = (await previewProof(observation, { trustedCopies })).templates;
  expect({ name: proven?.name, assignedName: proven?.details?.assignedName }).toEqual(expected);
});

it('a name note does not hide that a template is named like a legacy replica', async () => {
  const original = template({ vmid: 100, node: 'pve1', name: 'debian' });
  const forged = withNameNote(template({ vmid: 501, node: 'pve2' }), 'mine', 'debian-replica-pve2');
  const { templates } = await previewProof(cluster(original, forged), {});
  expect(templates[1]).toMatchObject({ name: 'debian-replica-pve2', proof: { problem: expect.any(String) } });
});

it.each([
  ['a proven marker, with the digest of the scan', {}, [{ parameters: { digest: 'scanned' } }]],
  ['nothing over cached notes', { isRead: false }, []],
  ['nothing for an unproven marker', { isProven: false }, []],
  ['nothing to a locked template', { lock: 'backup' }, []],
  ['nothing without a key', { canEncrypt: false }, []],
])('signProvenMarkers writes %s', async (_title, change, expected) => {
  const { isRead, isProven, lock, canEncrypt } = {
    isRead: true,
    isProven: true,
    lock: undefined,
    canEncrypt: true,
    ...change,
  };
  const replica = template({ vmid: 201, node: 'pve2', marker: {} });
  assert(replica.details);
  const details = { ...replica.details, lock, digest: 'scanned' };
  const proof = { evidence: 'row', unsigned: isProven ? details.marker : undefined } as const;
  const requests: unknown[] = [];
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- Only these members are read.
  const context = {
    store: { vault: createVault(canEncrypt ? { read: () => ['a key'] } : undefined) },
    client: { call: async (request: unknown) => requests.push(request) },
    reader: { note: () => undefined },
  } as unknown as Parameters<typeof signProvenMarkers>[0];

  await signProvenMarkers(context, cluster({ ...replica, isRead, details, proof }));

  expect(requests).toMatchObject(expected);
});
