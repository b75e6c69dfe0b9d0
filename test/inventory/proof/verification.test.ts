import { assert, expect, it } from 'vitest';
import { previewProof } from '../../../src/inventory/proof/verification.ts';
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
