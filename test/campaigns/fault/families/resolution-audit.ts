import { familyChannels } from '../../../../src/features/families/channel-source.ts';
import { readResolutionFacts } from '../../../../src/features/lookups/lookup.ts';
import { resolveTemplate } from '../../../../src/features/lookups/plan/resolution.ts';
import type { ServableTemplate, Resolution } from '../../../../src/features/lookups/plan/types.ts';
import type { TestEnvironment } from '../../../support/environment/environment.ts';
import { isPreviousImage } from '../../../workflows/support/previous-images.ts';
import { listGuests, type Guest } from '../people/world.ts';
import type { Ledger } from './ledger.ts';
import { clusters, family, type Build } from './world.ts';

interface ResolutionSample {
  readonly channel: string;
  readonly clusterId: string;
  readonly node: string;
  readonly resolution: Resolution;
}

/** Resolves every channel and version on every node, and checks the results against the simulator's state. */
export class ResolutionAuditor {
  readonly #environment: TestEnvironment;
  readonly #ledger: Ledger;
  #guests = '';
  #until: string | undefined;
  #checking: Promise<void> | undefined;
  /** Number of resolutions checked. */
  queried = 0;
  readonly wrong = new Set<string>();
  readonly deleted = new Set<string>();

  constructor(environment: TestEnvironment, ledger: Ledger) {
    this.#environment = environment;
    this.#ledger = ledger;
  }

  /** Checks all resolutions if the clusters or the database have changed since the last check. */
  check(): Promise<void> {
    this.#checking ??= this.#checkOnce().finally(() => {
      this.#checking = undefined;
    });
    return this.#checking;
  }

  /** Lists resolutions that fail although the cluster has the original or the node has a promoted replica. */
  async findMissing(channels: readonly string[]): Promise<string[]> {
    const samples = await this.#resolve(channels);
    const { allBuilds, builds, promoted } = this.#ledger;
    const templates = this.#listTemplates();
    const isAvailable = (build: Build, { channel, node }: ResolutionSample) => {
      if (!this.#needsPromotion(channel, build)) return builds.includes(build);
      const isOnNode = templates.some((item) => item.node === node && item.image === build.stamp);
      return promoted.has(build) && (builds.includes(build) || isOnNode);
    };
    return samples
      .filter(({ resolution }) => resolution.instance === null && resolution.reasonCode !== 'REVOKED')
      .filter((sample) =>
        allBuilds
          .filter(
            ({ clusterId, version }) =>
              clusterId === sample.clusterId && version === sample.resolution.version,
          )
          .some((build) => isAvailable(build, sample)),
      )
      .map((item) => `${describe(item)}: ${item.resolution.reason}`);
  }

  async #checkOnce(): Promise<void> {
    const { simulator, store } = this.#environment;
    const before = simulator.state();
    const guests = before.clusters.flatMap(({ id, guests: list }) =>
      list.map(({ vmid, node, template }) => `${id} ${vmid} ${node} ${template}`),
    );
    const isSame = guests.join() === this.#guests;
    this.#guests = guests.join();
    if (!(await this.#hasChanged(store)) && isSame) return;
    for (const location of this.#ledger.findDeleted(before)) this.deleted.add(location);
    const templates = this.#listTemplates();
    const versions = new Set(this.#ledger.builds.map(({ version }) => version));
    const samples = await this.#resolve(['latest', 'stable', ...versions]);
    const states = [templates, this.#listTemplates()];
    for (const item of samples) {
      this.queried += 1;
      const violation = this.#evaluate(item, states);
      if (violation !== undefined) this.wrong.add(`${describe(item)}: ${violation}`);
    }
  }

  #listTemplates(): Guest[] {
    return listGuests(this.#environment.simulator).filter(({ template }) => template);
  }

  /** Returns whether templates or families may have changed in the database since the last call. */
  async #hasChanged({ changes }: TestEnvironment['store']): Promise<boolean> {
    const after = this.#until;
    const until = await changes.findEnd(after);
    this.#until = until;
    if (after === until) return false;
    const changed = after === undefined ? undefined : await changes.read({ after, until, limit: 1000 });
    return changed?.some(({ kind }) => kind === 'Template' || kind === 'Family') !== false;
  }

  /** Resolves the channels on every node, with one database read per channel and cluster. */
  async #resolve(channels: readonly string[]): Promise<ResolutionSample[]> {
    const { store, clock } = this.#environment;
    const samples: ResolutionSample[] = [];
    for (const channel of channels) {
      const request = { name: family.name, channel };
      for (const { id: clusterId, nodes } of clusters) {
        const facts = await readResolutionFacts(
          { store, channels: familyChannels, now: clock.now() },
          { ...request, clusterId },
        );
        for (const node of nodes) {
          const location = { clusterId, node };
          const resolution = resolveTemplate({ ...request, ...location }, facts, clock.now());
          samples.push({ channel, ...location, resolution });
        }
      }
    }
    return samples;
  }

  /**
   * Returns the violation, if any. The clusters can change during the read, so a result may match the state
   * before or after it.
   */
  #evaluate(
    { channel, clusterId, node, resolution }: ResolutionSample,
    states: readonly (readonly Guest[])[],
  ): string | undefined {
    const { instance, version } = resolution;
    if (instance === null || version === null) return undefined;
    if (channel === 'stable' && !this.#ledger.stable.has(version)) return `${version} was never promoted`;
    if (this.#ledger.revoked.has(version)) return `${version} was revoked`;
    if (instance.clusterId !== clusterId || instance.node !== node)
      return 'the template is on a different cluster or node';
    const violations = states.map((state) => this.#findViolation(instance, { channel, version }, state));
    return violations.includes(undefined) ? undefined : violations[0];
  }

  /** Identifies the served build by its disk content, regardless of VMIDs, settings and lineage markers. */
  #findViolation(
    { clusterId, vmid, node }: ServableTemplate,
    { channel, version }: { channel: string; version: string },
    templates: readonly Guest[],
  ): string | undefined {
    if (clusterId === null || node === null) return `template ${vmid} has no location`;
    const ledger = this.#ledger;
    if (ledger.isUnseen({ clusterId, vmid }, node)) return undefined;
    const guest = templates.find(
      (item) => item.clusterId === clusterId && item.vmid === vmid && item.node === node,
    );
    if (!guest) return `template ${vmid} does not exist`;
    if (isPreviousImage(guest)) return `template ${vmid} is a previous image`;
    const build = ledger.allBuilds.find(({ stamp }) => stamp === guest.image);
    if (!build) return `template ${vmid} has no complete disk`;
    const content = `template ${vmid} contains ${build.stamp}`;
    if (build.version !== version) return `${content} of version ${build.version}`;
    if (guest.config['ciuser'] !== build.stamp) return `${content}, but has the settings of another build`;
    const isPromoted = ledger.promoted.has(build);
    if (this.#needsPromotion(channel, build))
      return isPromoted ? undefined : `${content}, which was never promoted`;
    // After `stable` moves, its previous version keeps the promoted build until the next reconciliation.
    const mayBePinned = isPromoted && (ledger.stable.has(version) || ledger.previousStable.has(version));
    return mayBePinned || ledger.isCurrent(build) ? undefined : `${content}, whose original was removed`;
  }

  #needsPromotion(channel: string, { version }: Build): boolean {
    return channel === 'stable' || this.#ledger.isPinned(version);
  }
}

function describe({ channel, clusterId, node, resolution }: ResolutionSample): string {
  return `${channel} on ${clusterId}/${node} = ${resolution.version} (${resolution.instance?.vmid})`;
}
