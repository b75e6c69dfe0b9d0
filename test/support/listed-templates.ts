import { z } from 'zod';
import type { Simulator } from '../../src/simulator/simulator.ts';

const row = z.object({
  vmid: z.number(),
  node: z.string(),
  name: z.string().optional(),
  tags: z.string().default(''),
  template: z.number().optional(),
});

/** Returns the templates that a provisioning tool finds in `/cluster/resources` of the cluster `lab` right now. */
export async function listTemplates(simulator: Simulator, token: string) {
  const { body } = await simulator.handle({
    cluster: 'lab',
    method: 'GET',
    path: '/api2/json/cluster/resources?type=vm',
    headers: { authorization: `PVEAPIToken=${token}` },
  });
  const { data } = z.object({ data: z.array(row) }).parse(JSON.parse(body));
  return data.filter(({ template }) => template === 1);
}
