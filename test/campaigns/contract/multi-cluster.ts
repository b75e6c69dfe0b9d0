import type { World, WorldCluster } from '../../../src/simulator/world/schema.ts';
import { findCreatedResources, removeCreatedResources } from './created-resources.ts';
import { planSeries, type SeriesPlan } from './plan.ts';
import { findPosition, type PositionedSteps } from './positions.ts';
import type { Exchange, Series } from './recording.ts';
import { readEndpoint } from './remote-endpoint.ts';
import { announcedUpid, requestedUpid } from './scope.ts';
import type { SetupCatalog } from './setup-catalog.ts';
import type { SeriesSetup, Setup, Step } from './setup.ts';
import { buildWorld } from './world.ts';

/**
 * Plans a series with remote migrations by simulating all its clusters together. Each cluster starts from a
 * setup for its version. Steps that refer to exchanges outside this series are skipped.
 */
export function planMultiCluster(series: Series, catalog: SetupCatalog): SeriesPlan {
  const versions = [...new Set(series.exchanges.map(({ pve }) => pve))];
  const parts = versions.map((pve) => planPart(series, pve, catalog));
  const found = [...parts.flatMap(({ world }) => world.clusters), ...findTargets(series, parts, catalog)];
  const clusters = found.map((cluster) => prepare(cluster, series));
  const own = catalog.all.flatMap((setup) => setup.series[series.name] ?? []);
  const existing = own.length > 0 ? own : catalog.all.flatMap(listRemote);
  return {
    series,
    steps: positionKnownSteps(series, existing, clusters),
    world: { clusters },
    addresses: Object.assign({}, ...parts.map(({ addresses }) => addresses)),
  };
}

function planPart(
  series: Series,
  pve: string,
  catalog: SetupCatalog,
): Pick<SeriesPlan, 'world' | 'addresses'> {
  const part = { ...series, pve, exchanges: series.exchanges.filter((exchange) => exchange.pve === pve) };
  const setup = catalog.listFor(pve).find((candidate) => Object.hasOwn(candidate.series, series.name));
  const own = setup?.series[series.name];
  if (setup === undefined || own === undefined) return planSeries(part, catalog);
  const world = buildWorld(catalog.pickLayers(setup, own.start));
  return {
    world: removeCreatedResources(world, findCreatedResources(part)),
    addresses: catalog.findAddresses(setup),
  };
}

/** Finds migration targets that receive no direct requests in the recording. */
function findTargets(
  series: Series,
  parts: readonly { readonly world: World }[],
  catalog: SetupCatalog,
): WorldCluster[] {
  const existing = parts.flatMap(({ world }) =>
    world.clusters.flatMap(({ nodes }) => nodes.map(({ ip }) => ip)),
  );
  const hosts = new Set(series.exchanges.flatMap(({ request }) => readEndpoint(request)?.host ?? []));
  const missing = hosts.difference(new Set(existing));
  return catalog.all
    .filter((setup) => listRemote(setup).length > 0)
    .flatMap((setup) => buildWorld(catalog.pickLayers(setup, setup.base)).clusters)
    .filter(({ nodes }) => nodes.some(({ ip }) => missing.has(ip)));
}

/**
 * Builds the initial state of a cluster, without the guests that the series migrates to it. Nodes get the
 * certificate fingerprints that Proxmox accepted. The cluster is named after its first node.
 */
function prepare(cluster: WorldCluster, series: Series): WorldCluster {
  const { exchanges } = series;
  const addresses = cluster.nodes.map(({ ip }) => ip);
  const arrived = listArrivals(series).filter(({ host }) => addresses.includes(host));
  const guests = cluster.guests.filter((guest) => !arrived.some(({ vmid }) => vmid === guest.vmid));
  const accepted = new Map(
    exchanges
      .filter(({ response }) => response.status === 200)
      .flatMap(({ request }) => readEndpoint(request) ?? [])
      .map(({ host, fingerprint }) => [host, fingerprint] as const),
  );
  const nodes = cluster.nodes.map((node) => ({ ...node, fingerprint: accepted.get(node.ip) }));
  return { ...cluster, nodes, guests, id: nodes[0]?.name ?? cluster.id };
}

function listRemote({ series }: Setup): SeriesSetup[] {
  return Object.entries(series).flatMap(([name, own]) => (name.startsWith('remote') ? own : []));
}

function positionKnownSteps(
  series: Series,
  setups: readonly SeriesSetup[],
  clusters: readonly WorldCluster[],
): PositionedSteps {
  const resolveSteps = (when: 'before' | 'after'): Map<number, readonly Step[]> => {
    const placed = new Map<number, readonly Step[]>();
    for (const [note, steps] of setups.flatMap((setup) => Object.entries(setup[when]))) {
      const index = findPosition(series, note);
      if (index !== undefined) placed.set(index, [...(placed.get(index) ?? []), ...steps]);
    }
    return placed;
  };
  const before = resolveSteps('before');
  for (const [index, steps] of buildPrivilegeSteps(series, clusters))
    before.set(index, [...(before.get(index) ?? []), ...steps]);
  return { before, after: resolveSteps('after'), bursts: [] };
}

/** A guest that was migrated to a host during the recording. */
export interface Arrival {
  readonly host: string;
  readonly vmid: number;
}

/** Lists successfully migrated guests, except those that the series queried on the target beforehand. */
function listArrivals({ exchanges }: Series): Arrival[] {
  return exchanges.flatMap((exchange) => {
    const { request, response, index } = exchange;
    const endpoint = readEndpoint(request);
    const upid = announcedUpid(response.body);
    if (endpoint === undefined || upid === undefined || !taskSucceeded(exchanges, upid)) return [];
    const source = /\/(?:qemu|lxc)\/(\d+)\//.exec(request.path)?.[1];
    const vmid = new URLSearchParams(request.body ?? '').get('target-vmid') ?? source;
    const existed = exchanges
      .slice(0, index)
      .some(({ request: { path }, pve }) => pve !== exchange.pve && path.includes(`/${vmid}/`));
    return existed ? [] : [{ host: endpoint.host, vmid: Number(vmid) }];
  });
}

function taskSucceeded(exchanges: readonly Exchange[], upid: string): boolean {
  return exchanges.some(
    ({ request, response }) =>
      requestedUpid(request.path) === upid && JSON.stringify(response.body).includes('"exitstatus":"OK"'),
  );
}

/** The role whose privileges are set by exchange notes. A setup may define its initial privileges. */
const ROLE = 'Noted';

/**
 * Converts notes such as `target rights: Sys.Audit VM.Allocate` into steps that set the privileges of the
 * migration token before the exchange. `none` revokes all privileges. `without …` revokes the listed ones,
 * which may be abbreviated (`CDROM`).
 */
function buildPrivilegeSteps({ exchanges }: Series, clusters: readonly WorldCluster[]): Map<number, Step[]> {
  const steps = new Map<number, Step[]>();
  let held = clusters.flatMap(({ roles }) => roles).find(({ id }) => id === ROLE)?.privileges ?? [];
  for (const { note, request, index } of exchanges) {
    const noted = /target rights:? (.*)$/.exec(note)?.[1];
    const endpoint = readEndpoint(request);
    const target = clusters.find(({ nodes }) => nodes.some(({ ip }) => ip === endpoint?.host));
    if (noted === undefined || endpoint?.token === undefined || target === undefined) continue;
    const names = noted.split(/[\s,]+/);
    held = noted.startsWith('without')
      ? held.filter((privilege) => !names.some((word) => `.${privilege}`.endsWith(`.${word}`)))
      : names.filter((word) => word.includes('.'));
    const [cluster, id] = [target.id, endpoint.token.user];
    steps.set(index, [
      { do: 'set-role', cluster, role: { id: ROLE, privileges: held } },
      { do: 'set-acl', cluster, acl: { path: '/', type: 'user', id, role: ROLE, propagate: true } },
    ]);
  }
  return steps;
}
