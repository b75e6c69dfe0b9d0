import type { WorldCluster } from '../../../src/simulator/world/schema.ts';
import { findCreatedResources, removeCreatedResources, type CreatedResources } from './created-resources.ts';
import { readCredentials } from './credentials.ts';
import { canReuseSteps, positionSteps, type PositionedSteps } from './positions.ts';
import type { Exchange, Series } from './recording.ts';
import type { ReplayPlan } from './replay.ts';
import type { SetupCatalog } from './setup-catalog.ts';
import type { SeriesSetup, Setup } from './setup.ts';
import { findBursts } from './timeline.ts';
import { buildWorld, guessSetup } from './world.ts';

/** The part of a replay plan that setups determine. */
export type SeriesPlan = Pick<ReplayPlan, 'series' | 'steps' | 'world' | 'addresses' | 'onlySupported'>;

/** Plans a series from the first setup of its version that lists it, or infers a plan if none does. */
export function planSeries(series: Series, catalog: SetupCatalog): SeriesPlan {
  const listing = catalog
    .listFor(series.pve)
    .filter((candidate) => Object.hasOwn(candidate.series, series.name));
  // Recordings of different installations can use the same series name.
  const hasNodes = (candidate: Setup): boolean =>
    series.exchanges.every(({ node }) => node in catalog.findAddresses(candidate));
  const setup = listing.find(hasNodes) ?? listing[0];
  const own = setup?.series[series.name];
  if (setup === undefined || own === undefined) return guessPlan(series, catalog);
  const world = buildWorld(catalog.pickLayers(setup, own.start));
  return { series, steps: positionSteps(own, series), world, addresses: catalog.findAddresses(setup) };
}

/**
 * Infers a plan for an unlisted series. If a listed series has matching notes, reuses its steps and, for the
 * same installation, its initial state. Otherwise selects enough layers to provide the guests that the series
 * needs. Resources that the series creates are removed from the initial state.
 */
function guessPlan(series: Series, catalog: SetupCatalog): SeriesPlan {
  const created = findCreatedResources(series);
  const setup = chooseSetup(series, created, catalog);
  const sibling = findSimilarSetup(series, [setup]);
  const start = sibling?.start ?? chooseLayers(setup, created, catalog);
  const world = removeCreatedResources(buildWorld(catalog.pickLayers(setup, start)), created);
  const similar = sibling ?? findSimilarSetup(series, catalog.all);
  const steps = similar === undefined ? inferBurstSteps(series) : positionSteps(similar, series);
  return { series, steps, world, addresses: catalog.findAddresses(setup) };
}

/** Chooses the setup that provides the most of the guests and users that the series needs. */
function chooseSetup(series: Series, created: CreatedResources, catalog: SetupCatalog): Setup {
  const candidates = catalog.listFor(series.pve).filter(({ base }) => base.length > 0);
  const users = new Set(series.exchanges.flatMap((exchange) => getUser(exchange) ?? []));
  const missing = candidates.map((setup) => {
    const { guests, users: existing } = listContents(setup, [...setup.base, ...setup.later], catalog);
    return created.others.difference(guests).size + users.difference(created.users).difference(existing).size;
  });
  return candidates[missing.indexOf(Math.min(...missing))] ?? guessSetup(series);
}

/** Chooses the base layers plus the fewest later layers that provide the required guests. */
function chooseLayers(setup: Setup, { others }: CreatedResources, catalog: SetupCatalog): string[] {
  const choices = [...setup.later.keys(), setup.later.length].map((count) => [
    ...setup.base,
    ...setup.later.slice(0, count),
  ]);
  const missing = choices.map((names) => others.difference(listContents(setup, names, catalog).guests).size);
  return choices[missing.indexOf(Math.min(...missing))] ?? setup.base;
}

interface Contents {
  readonly guests: ReadonlySet<string>;
  readonly users: ReadonlySet<string>;
}

function listContents(setup: Setup, names: readonly string[], catalog: SetupCatalog): Contents {
  const { clusters } = buildWorld(catalog.pickLayers(setup, names));
  const list = (read: (cluster: WorldCluster) => string[]): ReadonlySet<string> =>
    new Set(clusters.flatMap(read));
  return {
    guests: list((cluster) => cluster.guests.map((guest) => String(guest.vmid))),
    users: list((cluster) => cluster.users.map((user) => user.id)),
  };
}

function getUser({ caller, request }: Exchange): string | undefined {
  if (caller !== undefined) return caller.kind === 'anonymous' ? undefined : caller.user;
  const { ticket, token } = readCredentials(request);
  return token?.user ?? ticket?.split(':')[1];
}

function findSimilarSetup(series: Series, setups: readonly Setup[]): SeriesSetup | undefined {
  return setups
    .flatMap((setup) => Object.values(setup.series))
    .find((existing) => canReuseSteps(existing, series));
}

/** Returns only the bursts detected in the recording, without other steps. */
function inferBurstSteps(series: Series): PositionedSteps {
  const bursts = findBursts(series).map(([first, last]) => ({ first, last, winners: [] }));
  return { before: new Map(), after: new Map(), bursts };
}
