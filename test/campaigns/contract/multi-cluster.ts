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
 * Plans a series in which guests go from one installation to another: all of them are there at once. Each starts as a
 * setup of its version says; steps that name exchanges which this series does not have are left out.
 */
export function planMultiCluster(series: Series, book: SetupCatalog): SeriesPlan {
  const versions = [...new Set(series.exchanges.map(({ pve }) => pve))];
  const parts = versions.map((pve) => planPart(series, pve, book));
  const found = [...parts.flatMap(({ world }) => world.clusters), ...findTargets(series, parts, book)];
  const clusters = found.map((cluster) => prepare(cluster, series));
  const own = book.all.flatMap((setup) => setup.series[series.name] ?? []);
  const known = own.length > 0 ? own : book.all.flatMap(listRemote);
  return {
    series,
    steps: positionKnownSteps(series, known, clusters),
    world: { clusters },
    addresses: Object.assign({}, ...parts.map(({ addresses }) => addresses)),
  };
}

function planPart(series: Series, pve: string, book: SetupCatalog): Pick<SeriesPlan, 'world' | 'addresses'> {
  const part = { ...series, pve, exchanges: series.exchanges.filter((exchange) => exchange.pve === pve) };
  const setup = book.listFor(pve).find((candidate) => Object.hasOwn(candidate.series, series.name));
  const own = setup?.series[series.name];
  if (setup === undefined || own === undefined) return planSeries(part, book);
  const world = buildWorld(book.pickLayers(setup, own.start));
  return {
    world: removeCreatedResources(world, findCreatedResources(part)),
    addresses: book.findAddresses(setup),
  };
}

/** Installations that guests are sent to and that nobody asks anything. */
function findTargets(
  series: Series,
  parts: readonly { readonly world: World }[],
  book: SetupCatalog,
): WorldCluster[] {
  const there = parts.flatMap(({ world }) =>
    world.clusters.flatMap(({ nodes }) => nodes.map(({ ip }) => ip)),
  );
  const hosts = new Set(series.exchanges.flatMap(({ request }) => readEndpoint(request)?.host ?? []));
  const missing = hosts.difference(new Set(there));
  return book.all
    .filter((setup) => listRemote(setup).length > 0)
    .flatMap((setup) => buildWorld(book.pickLayers(setup, setup.base)).clusters)
    .filter(({ nodes }) => nodes.some(({ ip }) => missing.has(ip)));
}

/**
 * An installation as the series begins: without the guests that are sent there. A fingerprint that the real server
 * accepted is that of its certificate. It is called like its first node.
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
  const place = (when: 'before' | 'after'): Map<number, readonly Step[]> => {
    const placed = new Map<number, readonly Step[]>();
    for (const [note, steps] of setups.flatMap((setup) => Object.entries(setup[when]))) {
      const index = findPosition(series, note);
      if (index !== undefined) placed.set(index, [...(placed.get(index) ?? []), ...steps]);
    }
    return placed;
  };
  const before = place('before');
  for (const [index, steps] of buildPrivilegeSteps(series, clusters))
    before.set(index, [...(before.get(index) ?? []), ...steps]);
  return { before, after: place('after'), bursts: [] };
}

/** A guest that came to the installation at an address while a series was recorded. */
export interface Arrival {
  readonly host: string;
  readonly vmid: number;
}

/** Guests that a series sends to another installation, unless they were asked about there before. */
function listArrivals({ exchanges }: Series): Arrival[] {
  return exchanges.flatMap((exchange) => {
    const { request, response, index } = exchange;
    const endpoint = readEndpoint(request);
    const upid = announcedUpid(response.body);
    if (endpoint === undefined || upid === undefined || !taskSucceeded(exchanges, upid)) return [];
    const source = /\/(?:qemu|lxc)\/(\d+)\//.exec(request.path)?.[1];
    const vmid = new URLSearchParams(request.body ?? '').get('target-vmid') ?? source;
    const wasThere = exchanges
      .slice(0, index)
      .some(({ request: { path }, pve }) => pve !== exchange.pve && path.includes(`/${vmid}/`));
    return wasThere ? [] : [{ host: endpoint.host, vmid: Number(vmid) }];
  });
}

function taskSucceeded(exchanges: readonly Exchange[], upid: string): boolean {
  return exchanges.some(
    ({ request, response }) =>
      requestedUpid(request.path) === upid && JSON.stringify(response.body).includes('"exitstatus":"OK"'),
  );
}

/** The role that a setup may begin with, and that the notes change. */
const ROLE = 'Noted';

/**
 * Notes such as `target rights: Sys.Audit VM.Allocate` tell what the token of the endpoint could do at the target from
 * then on: it gets these rights before the exchange. `none` takes all of them, `without …` those that follow, which may
 * be written short (`CDROM`).
 */
function buildPrivilegeSteps({ exchanges }: Series, clusters: readonly WorldCluster[]): Map<number, Step[]> {
  const steps = new Map<number, Step[]>();
  let held = clusters.flatMap(({ roles }) => roles).find(({ id }) => id === ROLE)?.privileges ?? [];
  for (const { note, request, index } of exchanges) {
    const noted = /target rights:? (.*)$/.exec(note)?.[1];
    const endpoint = readEndpoint(request);
    const target = clusters.find(({ nodes }) => nodes.some(({ ip }) => ip === endpoint?.host));
    if (noted === undefined || endpoint?.token === undefined || target === undefined) continue;
    const words = noted.split(/[\s,]+/);
    held = noted.startsWith('without')
      ? held.filter((privilege) => !words.some((word) => `.${privilege}`.endsWith(`.${word}`)))
      : words.filter((word) => word.includes('.'));
    const [cluster, id] = [target.id, endpoint.token.user];
    steps.set(index, [
      { do: 'set-role', cluster, role: { id: ROLE, privileges: held } },
      { do: 'set-acl', cluster, acl: { path: '/', type: 'user', id, role: ROLE, propagate: true } },
    ]);
  }
  return steps;
}
