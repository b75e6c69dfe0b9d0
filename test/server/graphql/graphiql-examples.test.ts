import { afterEach, expect, test } from 'vitest';
import { startHub, type StartedHub } from '../start-hub.ts';

let hub: StartedHub;
afterEach(() => hub.close());

/** Extracts the lookup by VMID from the GraphiQL page. */
async function readExample(): Promise<string> {
  const page = await (await fetch(`${hub.url}/graphiql`)).text();
  const text = page.replaceAll(/\\+n */g, ' ').replaceAll('\\', '');
  return /resolveTemplate\( vmid: \d+ node: "\w+" \)/.exec(text)?.[0] ?? 'example not found';
}

test('the GraphiQL lookup by VMID uses an existing template and node', async () => {
  hub = await startHub({ settings: { graphiql: true } });
  const nodes = ['pve1', 'pve2'].map((name) => ({ name, clusterId: 'cluster1' }));
  await hub.store.prisma.node.createMany({ data: nodes });
  const example = await readExample();
  expect(example).toBe('resolveTemplate( vmid: 111 node: "pve2" )');
  expect(await hub.query(`{ ${example} { vmid node } }`)).toEqual({
    data: { resolveTemplate: { vmid: 201, node: 'pve2' } },
  });
});

test('the GraphiQL lookup by VMID runs on an empty database', async () => {
  hub = await startHub({ empty: true, settings: { graphiql: true } });
  const example = await readExample();
  expect(await hub.query(`{ ${example} { vmid node } }`)).toEqual({
    data: { resolveTemplate: { vmid: null, node: null } },
  });
});
