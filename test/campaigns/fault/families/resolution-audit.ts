import {
  resolveTemplate,
  type VersionInstance,
  type Resolution,
} from '../../../../src/features/families/plan/resolution.ts';
import { readResolutionFacts } from '../../../../src/features/families/resolution-query.ts';
import { parseMarker } from '../../../../src/inventory/lineage/marker.ts';
import type { SimulatorState } from '../../../../src/simulator/state.ts';
import type { Laboratory } from '../../../features/replication/support/laboratory.ts';
import type { Ledger } from './ledger.ts';
import { clusters, family } from './world.ts';

interface ResolutionSample {
  readonly channel: string;
  readonly clusterId: string;
  readonly node: string;
  readonly answer: Resolution;
}

/** Asks for every channel and version on every node, and holds the answers against the simulator's books. */
export class ResolutionAuditor {
  readonly #laboratory: Laboratory;
  readonly #ledger: Ledger;
  #guests = '';
  #until: string | undefined;
  #checking: Promise<void> | undefined;
  /** Answers that were looked at. */
  queried = 0;
  readonly wrong = new Set<string>();
  readonly deleted = new Set<string>();

  constructor(laboratory: Laboratory, ledger: Ledger) {
    this.#laboratory = laboratory;
    this.#ledger = ledger;
  }

  /** Asks if anything has changed since the last time, in the clusters or in the database. */
  check(): Promise<void> {
    this.#checking ??= this.#checkOnce().finally(() => {
      this.#checking = undefined;
    });
    return this.#checking;
  }

  /** What nobody gets an answer for although it is on the node. */
  async findMissing(channels: readonly string[]): Promise<string[]> {
    const asked = await this.#resolve(channels);
    return asked
      .filter(({ answer }) => answer.instance === null && answer.reasonCode !== 'REVOKED')
      .filter(({ answer, clusterId }) =>
        this.#ledger.builds.some((one) => one.clusterId === clusterId && one.version === answer.version),
      )
      .map((one) => `${describe(one)}: ${one.answer.reason}`);
  }

  async #checkOnce(): Promise<void> {
    const { simulator, store } = this.#laboratory;
    const before = simulator.state();
    const guests = before.clusters.flatMap(({ id, guests: list }) =>
      list.map(({ vmid, node, template }) => `${id} ${vmid} ${node} ${template}`),
    );
    const isSame = guests.join() === this.#guests;
    this.#guests = guests.join();
    if (!(await this.#hasChanged(store)) && isSame) return;
    for (const place of this.#ledger.findDeleted(before)) this.deleted.add(place);
    const versions = new Set(this.#ledger.builds.map(({ version }) => version));
    const asked = await this.#resolve(['latest', 'stable', ...versions]);
    const states = [before, simulator.state()];
    for (const one of asked) {
      this.queried += 1;
      const fault = this.#evaluate(one, states);
      if (fault !== undefined) this.wrong.add(`${describe(one)}: ${fault}`);
    }
  }

  /** Whether anything was written since the last time that answers follow from. */
  async #hasChanged({ changes }: Laboratory['store']): Promise<boolean> {
    const after = this.#until;
    const until = await changes.findEnd(after);
    this.#until = until;
    if (after === until) return false;
    const changed = after === undefined ? undefined : await changes.read({ after, until, limit: 1000 });
    return changed?.some(({ kind }) => kind === 'Template') !== false;
  }

  /** What is known of a channel is read once for all places. */
  async #resolve(channels: readonly string[]): Promise<ResolutionSample[]> {
    const { store, clock } = this.#laboratory;
    const asked: ResolutionSample[] = [];
    for (const channel of channels) {
      const request = { family: family.name, channel };
      const known = await readResolutionFacts(store, { ...request, clusterId: clusters[0].id });
      for (const { id: clusterId, nodes } of clusters)
        for (const node of nodes) {
          const place = { clusterId, node };
          const facts = { ...known, clusterIds: [clusterId] };
          const answer = resolveTemplate({ ...request, ...place }, facts, clock.now());
          asked.push({ channel, ...place, answer });
        }
    }
    return asked;
  }

  /** What was read from the database while the clusters went on is right if it was so before or after. */
  #evaluate(
    { channel, clusterId, node, answer }: ResolutionSample,
    states: readonly SimulatorState[],
  ): string | undefined {
    const { instance, version } = answer;
    if (instance === null || version === null) return undefined;
    if (channel === 'stable' && !this.#ledger.stable.has(version)) return `nobody promoted ${version}`;
    if (this.#ledger.revoked.has(version)) return `${version} was revoked`;
    if (instance.clusterId !== clusterId || instance.node !== node) return 'it is of another place';
    const faults = states.map((state) => this.#findViolation(instance, version, state));
    return faults.includes(undefined) ? undefined : faults[0];
  }

  #findViolation(
    { clusterId, vmid, node }: VersionInstance,
    version: string,
    state: SimulatorState,
  ): string | undefined {
    if (this.#ledger.isUnseen({ clusterId, vmid }, node)) return undefined;
    const guest = state.clusters
      .find(({ id }) => id === clusterId)
      ?.guests.find((one) => one.vmid === vmid && one.node === node && one.template);
    if (!guest) return `there is no template ${vmid}`;
    const source = parseMarker(guest.config['description'], vmid)?.source ?? vmid;
    if (this.#ledger.isUnseen({ clusterId, vmid: source })) return undefined;
    const build = this.#ledger.builds.find((one) => one.clusterId === clusterId && one.vmid === source);
    const stamp = guest.config['ciuser'];
    if (build?.version === version && build.stamp === stamp) return undefined;
    return `${vmid} is ${stamp}, and ${source} is ${build?.stamp} of ${build?.version}`;
  }
}

function describe({ channel, clusterId, node, answer }: ResolutionSample): string {
  return `${channel} on ${clusterId}/${node} = ${answer.version} (${answer.instance?.vmid})`;
}
