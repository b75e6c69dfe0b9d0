import { Server } from 'node:net';
import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { startSimulator, type StartedSimulator } from '../../src/simulator/simulator.ts';
import { findWorld, parseWorld, readWorld } from '../../src/simulator/world/schema.ts';
import { reservePort } from '../support/reserve-port.ts';
import { ServedLab } from './https-client.ts';
import { createCluster } from './support.ts';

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
    expect(new Set(started.addresses.map(({ host }) => host))).toEqual(new Set(['127.0.0.1']));
    expect(started.simulator.state().clusters.every((cluster) => cluster.guests.length > 0)).toBe(true);
  });

  test('releases the ports of earlier clusters if a later port is in use', async () => {
    // The reservation occupies the next port.
    const port = await reservePort();
    const clusters = [createCluster(), createCluster({ id: 'second' })];
    await expect(startSimulator({ world: { clusters }, port })).rejects.toMatchObject({ code: 'EADDRINUSE' });
    started = await startSimulator({ world: { clusters: [createCluster()] }, port });
    expect(started.addresses).toMatchObject([{ port }]);
  });

  test('blames the world for an address that this host does not have', async () => {
    // Linux has every loopback address, so this imitates macOS.
    const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(() => {
      throw Object.assign(new Error('address not available'), { code: 'EADDRNOTAVAIL' });
    });
    onTestFinished(() => listen.mockRestore());
    const world = { clusters: [createCluster({ host: '127.0.0.2' })] };
    await expect(startSimulator({ world })).rejects.toMatchObject({
      code: 'WORLD_HOST_UNAVAILABLE',
      cause: { code: 'EADDRNOTAVAIL' },
    });
  });

  test('reports the location of errors in an invalid world file', () => {
    const text = 'clusters: [{ id: a, name: a, nodes: [{ name: pve1, memory: much }] }]';
    expect(() => parseWorld(text, 'my.yaml')).toThrow(
      /^my\.yaml is not a valid simulator world:[\s\S]*'much' is not a valid size[\s\S]*clusters\[0\]\.nodes\[0\]\.memory/,
    );
    expect(() => parseWorld('a: [', 'my.yaml')).toThrow(/^Cannot parse my\.yaml as YAML or JSON/);
  });
});
