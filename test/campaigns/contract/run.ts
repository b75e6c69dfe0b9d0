import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { ExchangeResult } from './difference.ts';
import { planImageSeries, usesImages } from './image-plan.ts';
import { planMultiCluster } from './multi-cluster.ts';
import { planSeries, type SeriesPlan } from './plan.ts';
import { type Exchange, readRecording, type Series, type UnreadLine } from './recording.ts';
import { isRemote } from './remote-endpoint.ts';
import { replaySeries } from './replay.ts';
import { SetupCatalog } from './setup-catalog.ts';
import { readSetups, type Setup } from './setup.ts';

export interface ContractOptions {
  /** File of recorded exchanges. */
  readonly file: string;
  /** Setup file that takes precedence over the built-in setups. */
  readonly setup?: string;
  /** Only the exchanges of this version of Proxmox VE. */
  readonly pve?: string;
  /** Also compares values, except nondeterministic ones. */
  readonly values?: boolean;
  /** Called when a setup step fails. */
  readonly warn?: (message: string) => void;
}

const SETUPS = join(import.meta.dirname, 'setups');

export interface ContractRun {
  readonly results: readonly ExchangeResult[];
  /** Lines that could not be parsed. */
  readonly unread: readonly UnreadLine[];
}

/** Replays each series of a recording against a fresh simulator. */
export async function runContract(options: ContractOptions): Promise<ContractRun> {
  const { series: recorded, unread } = await readRecording(options.file);
  const provided = options.setup === undefined ? [] : await readSetups(options.setup);
  const catalog = new SetupCatalog([...provided, ...(await readOwnSetups())]);
  const isWanted = ({ pve }: Exchange): boolean => options.pve === undefined || pve === options.pve;
  const wanted = recorded.filter((series) => series.exchanges.some(isWanted));
  const isImageRecording = recorded.some(usesImages);
  const plan = (series: Series): SeriesPlan => {
    if (series.exchanges.some(({ request }) => isRemote(request))) return planMultiCluster(series, catalog);
    const isProvided = provided.some((setup) => Object.hasOwn(setup.series, series.name));
    return isImageRecording && !isProvided ? planImageSeries(series) : planSeries(series, catalog);
  };
  const results: ExchangeResult[] = [];
  for (const series of wanted) {
    const warn = (message: string) => options.warn?.(`${series.name}: ${message}`);
    const replayed = await replaySeries({ ...plan(series), values: options.values, warn });
    results.push(...replayed.filter(({ exchange }) => isWanted(exchange)));
  }
  return { results, unread };
}

/** Reads the built-in setups. */
export async function readOwnSetups(): Promise<Setup[]> {
  const names = (await readdir(SETUPS)).filter((name) => name.endsWith('.yaml')).sort();
  const setups = await Promise.all(names.map((name) => readSetups(join(SETUPS, name))));
  return setups.flat();
}
