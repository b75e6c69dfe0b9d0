import { describe, expect, it } from 'vitest';
import { planSeries } from './plan.ts';
import { positionSteps } from './positions.ts';
import { parseRecording, type Exchange, type Series } from './recording.ts';
import { readOwnSetups } from './run.ts';
import { SetupCatalog } from './setup-catalog.ts';
import { parseSetups, readSetups, SetupError, type Setup } from './setup.ts';
import { buildWorld, guessSetup } from './world.ts';

const text = `
pve: 8.4.21
addresses: { 127.0.0.1: pve1 }
base: [machine]
later: [guests, more]
series: { known: { start: [machine, guests] } }
layers:
  machine: { name: null, version: 8.4.21, nodes: [{ name: pve1 }], users: [{ id: a@pve }, { id: b@pve }] }
  guests: { guests: [{ vmid: 101, node: pve1 }], users: [{ id: a@pve, comment: new }, { id: b@pve, gone: true }] }
  more: { guests: [{ vmid: 103, node: pve1 }] }
`;

const withSeries = (existing: string) => text.replace('{ start: [machine, guests] }', existing);

function parseOne(source: string): Setup {
  const [setup] = parseSetups(source, 'x.yaml');
  if (setup === undefined) throw new TypeError('no setup');
  return setup;
}

function createSeries(name: string, changed: Partial<Exchange['request']>, pve = '8.4.21'): Series {
  const request = { method: 'GET', path: '/api2/json/nodes/alpha/qemu/101/config', headers: {}, body: null };
  const exchange = {
    series: name,
    pve,
    note: 'try',
    node: '127.0.0.1',
    seconds: 0,
    request: { ...request, ...changed },
    response: { status: 200, reason: 'OK', headers: [], body: { data: null } },
  };
  const [series] = parseRecording(JSON.stringify(exchange)).series;
  if (series === undefined) throw new TypeError('no series');
  return series;
}

const pickLayers = (setup: Setup, names: readonly string[]) =>
  new SetupCatalog([setup]).pickLayers(setup, names);

const guestsOf = (series: Series, setups: readonly Setup[]) =>
  planSeries(series, new SetupCatalog(setups)).world.clusters.flatMap(({ guests }) =>
    guests.map(({ vmid }) => vmid),
  );

describe('parseSetups', () => {
  it('fills in default values for omitted fields', () => {
    const setup = parseOne(withSeries('{ start: [machine], after: { 3: [{ pause: 1.5 }, { kill: try }] } }'));
    expect(setup.series['known']?.after[3]).toEqual([{ pause: 1.5 }, { kill: 'try' }]);
    expect(setup.series['known']?.together).toEqual([]);
  });

  it('parses several setups from one YAML file', () => {
    const other = text.replaceAll('8.4.21', '9.2.11');
    expect(parseSetups(`${text}\n---\n${other}`, 'x.yaml').map((setup) => setup.pve)).toEqual([
      '8.4.21',
      '9.2.11',
    ]);
  });

  it.each([
    ['invalid YAML', 'a: [', /x\.yaml is not YAML/],
    ['an unknown key', `${text}\nsurprise: 1`, /surprise/],
    ['an unknown step', withSeries('{ start: [machine], after: { 3: [{ jump: 1 }] } }'), /after/],
    ['predefined responses', withSeries('{ start: [machine], responses: {} }'), /responses/],
  ])('rejects %s and reports the location', (_, broken, message) => {
    expect(() => parseSetups(broken, 'x.yaml')).toThrow(message);
    expect(() => parseSetups(broken, 'x.yaml')).toThrow(SetupError);
  });

  it('reports the path of an unreadable file', async () => {
    await expect(readSetups('/nowhere/setup.yaml')).rejects.toThrow('/nowhere/setup.yaml');
  });
});

describe('buildWorld', () => {
  it('lets later setup layers override earlier layers', () => {
    const [cluster] = buildWorld(pickLayers(parseOne(text), ['machine', 'guests'])).clusters;
    expect(cluster?.users).toMatchObject([{ id: 'a@pve', comment: 'new' }]);
    expect(cluster?.guests).toMatchObject([{ vmid: 101 }]);
  });

  it('derives task fields from the UPID', () => {
    const upid = 'UPID:pve1:00000146:00037FD3:6B035940:qmcreate:9000:root@pam:';
    const task = { upid, seconds: 2, exitStatus: 'OK' };
    const [cluster] = buildWorld([{ name: null, nodes: [{ name: 'pve1' }], tasks: [task] }]).clusters;
    expect(cluster?.tasks).toMatchObject([
      { node: 'pve1', type: 'qmcreate', id: '9000', startTime: 0x6b035940, endTime: 0x6b035942 },
    ]);
  });

  it('rejects an unknown setup layer or an invalid simulated cluster state', () => {
    expect(() => pickLayers(parseOne(text), ['nosuch'])).toThrow("no layer 'nosuch'");
    expect(() => buildWorld([{ name: null, nodes: [] }])).toThrow('nodes');
  });
});

describe('positionSteps', () => {
  it('finds a recorded request by its position or note', () => {
    const series = createSeries('known', {});
    const steps = (existing: string) => {
      const setup = parseOne(withSeries(existing)).series['known'];
      return setup && positionSteps(setup, series);
    };
    expect(steps('{ start: [machine], after: { try: [{ pause: 1 }] } }')?.after.get(0)).toEqual([
      { pause: 1 },
    ]);
    expect(steps('{ start: [machine], before: { 0: [{ wait: 0 }] } }')?.before.get(0)).toEqual([{ wait: 0 }]);
    expect(() => steps('{ start: [machine], after: { nosuch: [] } }')).toThrow('no exchange "nosuch"');
    expect(() => steps('{ start: [machine], after: { 1: [] } }')).toThrow('no exchange 1');
  });
});

describe('SetupCatalog', () => {
  const parse = (source: string, name: string): Setup => {
    const [setup] = parseSetups(source, `${name}.yaml`);
    if (setup === undefined) throw new TypeError('no setup');
    return setup;
  };
  const existing = parse(text, 'known');
  const plan = (start: string, ...others: readonly Setup[]) => {
    const mine = parse(`pve: 8.4.21\nseries: { mine: { start: ${start} } }`, 'mine');
    return planSeries(createSeries('mine', {}), new SetupCatalog([mine, ...others]));
  };
  const vmids = (series: ReturnType<typeof plan>) => series.world.clusters[0]?.guests.map(({ vmid }) => vmid);

  it('lets a setup inherit from other setups for the same Proxmox version', () => {
    const planned = plan('[machine, more]', existing);
    expect(vmids(planned)).toEqual([103]);
    expect(planned.addresses).toEqual({ '127.0.0.1': 'pve1' });
  });

  it('resolves a layer name that is qualified by a file name', () => {
    const other = parse(text.replaceAll('8.4.21', '9.2.11').replaceAll('103', '104'), 'other');
    expect(vmids(plan('[machine, other/more]', other, existing))).toEqual([104]);
    expect(() => plan('[machine, more]', other)).toThrow("no layer 'machine'");
    expect(() => plan('[nowhere/machine]', existing)).toThrow(/no layer 'nowhere\/machine'.*known\/machine/);
  });
});

describe('planSeries', () => {
  const setup = parseOne(text);

  it('generates a simulator setup for a recording that has none', () => {
    const hub = { user: 'hub@pve', id: 't', secret: '489c1856-7db6-431e-bf20-86f883136f04' };
    const authorization = `PVEAPIToken=${hub.user}!${hub.id}=${hub.secret}`;
    const series = createSeries('other', { headers: { Authorization: authorization } });
    const matching = parseOne(
      text.replaceAll('a@pve', 'hub@pve').replace('addresses: { 127.0.0.1', 'addresses: { 127.0.0.9'),
    );
    expect(planSeries(series, new SetupCatalog([setup, matching])).addresses).toEqual({
      '127.0.0.9': 'pve1',
    });
  });

  it('prefers the simulator setup that is explicitly assigned to a recording', () => {
    expect(guestsOf(createSeries('known', {}), [setup])).toEqual([101]);
  });

  it('adds the required guests to the simulator if a recording has no setup assigned', () => {
    expect(guestsOf(createSeries('other', {}), [setup])).toEqual([101]);
    const later = { path: '/api2/json/nodes/pve1/qemu/103/config' };
    expect(guestsOf(createSeries('other', later), [setup])).toEqual([101, 103]);
    const creates = { method: 'POST', path: '/api2/json/nodes/pve1/qemu', body: 'vmid=102' };
    expect(guestsOf(createSeries('other', creates), [setup])).toEqual([]);
  });

  it('omits resources from the initial simulator state if the recorded requests create them', () => {
    const clones = { method: 'POST', path: '/api2/json/nodes/pve1/qemu/9000/clone', body: '{"newid": 101}' };
    expect(guestsOf(createSeries('other', clones), [setup])).toEqual([]);
    const users = { method: 'POST', path: '/api2/json/access/users', body: 'userid=a%40pve&password=p' };
    const [cluster] = planSeries(createSeries('other', users), new SetupCatalog([setup])).world.clusters;
    expect(cluster?.users.map((user) => user.id)).toEqual(['b@pve']);
  });

  it('reuses the setup steps of a similar recording', () => {
    const similar = parseOne(withSeries('{ start: [machine], after: { try: [{ pause: 7 }] } }'));
    expect(planSeries(createSeries('other', {}), new SetupCatalog([similar])).steps.after.get(0)).toEqual([
      { pause: 7 },
    ]);
    const unlike = parseOne(withSeries('{ start: [machine], after: { else: [{ pause: 7 }] } }'));
    expect(planSeries(createSeries('other', {}), new SetupCatalog([unlike])).steps.after.size).toBe(0);
  });

  it('infers the cluster nodes from the recording if its Proxmox version has no setup', () => {
    const series = createSeries('other', {}, '7.4-17');
    expect(guessSetup(series).addresses).toEqual({ '127.0.0.1': 'alpha' });
    expect(planSeries(series, new SetupCatalog([setup])).world.clusters).toMatchObject([
      { name: null, version: '7.4-17', nodes: [{ name: 'alpha' }] },
    ]);
  });

  it('builds an initial simulator state for every recording that has a built-in setup', async () => {
    const catalog = new SetupCatalog(await readOwnSetups());
    for (const own of catalog.all) {
      for (const { start } of [...Object.values(own.series), { start: [...own.base, ...own.later] }]) {
        expect(buildWorld(catalog.pickLayers(own, start)).clusters).toHaveLength(1);
      }
    }
  });
});
