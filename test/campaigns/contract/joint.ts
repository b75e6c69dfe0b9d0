import type { World, WorldCluster } from '../../../src/simulator/world.ts';
import { listArrivals } from './arrivals.ts';
import { makesOf, removeMade } from './made.ts';
import { notedRights } from './noted-rights.ts';
import { findPlace, type PlacedSteps } from './places.ts';
import { planSeries, type SeriesPlan } from './plan.ts';
import type { Series } from './recording.ts';
import { readEndpoint } from './remote-endpoint.ts';
import type { SetupBook } from './setup-book.ts';
import type { SeriesSetup, Setup, Step } from './setup.ts';
import { buildWorld } from './world.ts';

/**
 * Plans a series in which guests go from one installation to another: all of them are there at once. Each starts as a
 * setup of its version says; steps that name exchanges which this series does not have are left out.
 */
export function planJoint(series: Series, book: SetupBook): SeriesPlan {
  const versions = [...new Set(series.exchanges.map(({ pve }) => pve))];
  const parts = versions.map((pve) => planPart(series, pve, book));
  const found = [...parts.flatMap(({ world }) => world.clusters), ...findTargets(series, parts, book)];
  const clusters = found.map((cluster) => prepare(cluster, series));
  const own = book.all.flatMap((setup) => setup.series[series.name] ?? []);
  const known = own.length > 0 ? own : book.all.flatMap(listRemote);
  return {
    series,
    steps: placeKnown(series, known, clusters),
    world: { clusters },
    addresses: Object.assign({}, ...parts.map(({ addresses }) => addresses)),
  };
}

function planPart(series: Series, pve: string, book: SetupBook): Pick<SeriesPlan, 'world' | 'addresses'> {
  const part = { ...series, pve, exchanges: series.exchanges.filter((exchange) => exchange.pve === pve) };
  const setup = book.listFor(pve).find((candidate) => Object.hasOwn(candidate.series, series.name));
  const own = setup?.series[series.name];
  if (setup === undefined || own === undefined) return planSeries(part, book);
  const world = buildWorld(book.pickLayers(setup, own.start));
  return { world: removeMade(world, makesOf(part)), addresses: book.findAddresses(setup) };
}

/** Installations that guests are sent to and that nobody asks anything. */
function findTargets(
  series: Series,
  parts: readonly { readonly world: World }[],
  book: SetupBook,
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

function placeKnown(
  series: Series,
  setups: readonly SeriesSetup[],
  clusters: readonly WorldCluster[],
): PlacedSteps {
  const place = (when: 'before' | 'after'): Map<number, readonly Step[]> => {
    const placed = new Map<number, readonly Step[]>();
    for (const [note, steps] of setups.flatMap((setup) => Object.entries(setup[when]))) {
      const index = findPlace(series, note);
      if (index !== undefined) placed.set(index, [...(placed.get(index) ?? []), ...steps]);
    }
    return placed;
  };
  const before = place('before');
  for (const [index, steps] of notedRights(series, clusters))
    before.set(index, [...(before.get(index) ?? []), ...steps]);
  return { before, after: place('after'), bursts: [] };
}
