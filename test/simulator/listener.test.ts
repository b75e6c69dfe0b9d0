import { readdirSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { findWorld, parseWorld, readWorld } from '../../src/simulator/world/schema.ts';
import { ServedLab } from './https-client.ts';

const fieldFolder = new URL('../field/worlds/', import.meta.url);
const fieldWorlds = readdirSync(fieldFolder);

describe("the simulator's HTTPS server", () => {
  let lab: ServedLab;

  beforeEach(async () => {
    lab = await ServedLab.start();
  });

  afterEach(() => lab.simulator.close());

  test('serves a certificate signed by the cluster CA', async () => {
    const { body } = await lab.send('GET', '/api2/json/nodes');
    expect(body).toContain(`"ssl_fingerprint":"${lab.address.fingerprint}"`);
    expect(lab.address.fingerprint).toMatch(/^(?:[0-9A-F]{2}:){31}[0-9A-F]{2}$/);
  });

  test('serves the routes for inspecting, exporting and controlling the simulator', async () => {
    const state = await lab.send('GET', '/simulator/state');
    expect(JSON.parse(state.body)).toMatchObject({ clusters: [{ id: 'lab', counts: { clones: 0 } }] });
    const snapshot = await lab.send('GET', '/simulator/snapshot');
    expect(JSON.parse(snapshot.body)).toMatchObject({ clusters: [{ id: 'lab' }] });
    const wrong = await lab.send('POST', '/simulator/control', { body: { do: 'nothing' } });
    expect(wrong.status).toBe(400);
  });
});

describe('the simulator', () => {
  let started: StartedSimulator | undefined;

  afterEach(() => started?.close());

  test.each([
    ['demo', ['alpha', 'beta']],
    ['small', ['small']],
    ['classroom', ['classroom']],
    ['two-sites', ['north', 'south']],
    ['32-nodes', ['large']],
  ])('serves the clusters defined in the built-in world "%s"', async (name, clusters) => {
    started = await startSimulator({ world: await readWorld(findWorld(name)) });
    expect(started.addresses.map((address) => address.cluster)).toEqual(clusters);
    expect(started.simulator.state().clusters.every((cluster) => cluster.guests.length > 0)).toBe(true);
  });

  test.each(fieldWorlds)(
    'gives each node a separate address when loading the world file %s',
    async (file) => {
      const world = await readWorld(new URL(file, fieldFolder));
      started = await startSimulator({ world });
      const hosts = started.addresses.flatMap(({ node, host }) => (node === undefined ? [] : [host]));
      expect(hosts).toEqual(world.clusters[0]?.nodes.map((_node, index) => `127.0.0.${11 + index}`));
      expect(started.simulator.state().clusters[0]?.guests.some((guest) => guest.template)).toBe(true);
    },
  );

  test('reports the location of errors in an invalid world file', () => {
    const text = 'clusters: [{ id: a, name: a, nodes: [{ name: pve1, memory: much }] }]';
    expect(() => parseWorld(text, 'my.yaml')).toThrow(
      /^my\.yaml is not a valid simulator world:[\s\S]*'much' is not a valid size[\s\S]*clusters\[0\]\.nodes\[0\]\.memory/,
    );
    expect(() => parseWorld('a: [', 'my.yaml')).toThrow(/^Cannot parse my\.yaml as YAML or JSON/);
  });
});
