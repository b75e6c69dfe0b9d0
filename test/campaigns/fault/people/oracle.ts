import { z } from 'zod';
import { broadcastInterval } from '../../../../src/simulator/engine/statistics.ts';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import { adviceFields } from '../../../support/remedies.ts';
import type { StockStorage } from '../../../support/stock-storages.ts';
import { listAdviceDefects, listImageCopies } from '../../../workflows/support/advice.ts';
import { isPreviousImage } from '../../../workflows/support/previous-images.ts';
import { tampered } from '../sources/disruption.ts';
import { listAliasDefects, listAliasEvents, listHolders } from './aliases.ts';
import { listSilentLookups, listUnreported } from './health.ts';
import type { Hub } from './hub.ts';
import {
  findBuild,
  findTaggedId,
  isRequired,
  isSelected,
  isTampered,
  isUnconfirmed,
  listImages,
  listNamesakes,
  rank,
  readVersion,
  type Build,
  type Model,
} from './model.ts';
import { checkFinished, checkTags, parseResources, readResources, selectByName } from './selectors.ts';
import { listRefutedProblems } from './stale-problems.ts';
import { hasAddress, problemSchema, type HealthView, type Lookup } from './view.ts';
import {
  describeSettings,
  aliasedChannels,
  describeGuest,
  intendedRules,
  labLocations,
  listGuests,
  listTags,
  locations,
  type Guest,
  type Location,
} from './world.ts';

export interface Violation {
  readonly kind:
    | 'wrong_image'
    | 'revoked_served'
    | 'unsafe_removals'
    | 'lost'
    | 'name_taken'
    | 'false_success'
    | 'selector_wrong'
    | 'silent'
    | 'stale_problems'
    | 'bad_advice'
    | 'not_converged';
  readonly message: string;
}

export interface SequenceReport {
  readonly violations: readonly Violation[];
  readonly converged: boolean;
  readonly error?: string;
}

const resolveQuery = `query ($family: String!, $channel: String!, $clusterId: String, $node: String) {
  result: resolveTemplate(name: $family, channel: $channel, clusterId: $clusterId, node: $node) { vmid version reason }
}`;
const nearestQuery = `query ($clusterId: String, $vmid: Int!, $node: String!) {
  result: nearestTemplate(clusterId: $clusterId, vmid: $vmid, node: $node) { vmid }
}`;
const problemsQuery = `{ result: problems { kind severity subject nodes vmid message ${adviceFields} } }`;
const versionsQuery =
  'query ($family: String!) { result: family(name: $family) { versions { name state } } }';

const vmid = z.int().nullable();
const text = z.string().nullable();
const resolutionSchema = z.object({ vmid, version: text, reason: text });
const nearestSchema = z.object({ vmid }).nullable();
const problemsSchema = z.array(problemSchema);
const versionsSchema = z.object({ versions: z.array(z.object({ name: z.string(), state: text })) });

/** Compares the API's responses with the model and with the disks in the simulator. */
export class Oracle {
  readonly violations: Violation[] = [];
  /** The nodes whose pool another guest has filled. */
  readonly fullNodes = new Set<string>();
  /** The last resource list of each cluster that the selectors were checked against. */
  readonly #checkedLists = new Map<string, string>();
  readonly #hub: Hub;
  readonly #simulator: Simulator;
  readonly #model: Model;
  readonly #storage: StockStorage;
  /** The guests after the last request or the last change that people made. */
  #lastGuests: readonly Guest[];

  constructor(hub: Hub, simulator: Simulator, model: Model, storage: StockStorage) {
    this.#hub = hub;
    this.#simulator = simulator;
    this.#model = model;
    this.#storage = storage;
    this.#lastGuests = listGuests(simulator);
  }

  report(kind: Violation['kind'], message: string): void {
    if (!this.violations.some((violation) => violation.message === message))
      this.violations.push({ kind, message });
  }

  /** Lists the builds whose original exists. */
  listOriginals(): { build: Build; guest: Guest }[] {
    const guests = listGuests(this.#simulator);
    return this.#model.builds.flatMap((build) =>
      guests.filter(({ id }) => id === build.originalId).map((guest) => ({ build, guest })),
    );
  }

  /** Resolves a channel or version, and checks the result. */
  async resolve(channel: string, { clusterId, node }: { clusterId: string; node?: string }) {
    const variables = { family: this.#hub.rules.family, channel, clusterId, node };
    const result = await this.#hub.query(resolveQuery, variables, resolutionSchema);
    const { stable, recoveredStable = [stable] } = this.#model;
    const guest = this.checkServed(
      `${channel} (${result.version}) on ${node ?? clusterId}`,
      { clusterId, vmid: result.vmid },
      (build, served) =>
        served.template &&
        served.node === (node ?? served.node) &&
        build.names.some((name) => readVersion(name) === result.version) &&
        (channel !== 'stable' || recoveredStable.includes(build.image)),
    );
    return { ...result, guest };
  }

  /** Checks that a guest that Template Hub provided contains an expected build, and returns the guest. */
  checkServed(
    subject: string,
    address: { clusterId: string; vmid: number | null },
    isExpected: (build: Build, guest: Guest) => boolean,
  ): Guest | undefined {
    if (address.vmid === null) return undefined;
    const guest = listGuests(this.#simulator).find((item) => hasAddress(item, address));
    const build = findBuild(this.#model, guest?.image);
    const message = `${subject} is ${guest ? describeGuest(guest) : `the missing guest ${address.vmid}`}`;
    if (
      !guest ||
      !build ||
      isTampered(this.#model, guest) ||
      isPreviousImage(guest) ||
      !isExpected(build, guest)
    )
      this.report('wrong_image', message);
    else if (guest.config['ciuser'] === tampered)
      this.report('wrong_image', `${message}, a copy of an edited source`);
    else if (describeSettings(guest) !== build.settings && this.#hasFirstOriginal(build))
      this.report('wrong_image', `${message}, which has the former settings of its original`);
    if (build?.revoked) this.report('revoked_served', message);
    return guest;
  }

  /** Checks all lookups. Template Hub must have scanned the clusters since the last change in Proxmox. */
  async checkLookups(): Promise<Lookup[]> {
    const lookups: Lookup[] = [];
    const state = { model: this.#model, guests: listGuests(this.#simulator) };
    for (const channel of ['latest', 'stable']) {
      const served: Guest[] = [];
      for (const location of locations) {
        const { guest, version } = await this.resolve(channel, location);
        if (guest) served.push(guest);
        const images = listImages(this.#model, version);
        const required = isRequired(state, images, location);
        if (version !== null || this.#mustHaveVersion(channel, state.guests))
          lookups.push({
            ...location,
            name: channel,
            isChannel: true,
            isRequired: required,
            images,
            served: guest,
          });
      }
      // The current rules keep a channel's build, so its later retirement is routine.
      for (const { image = '' } of served) this.#model.awaitingApproval.delete(image);
      if (new Set(served.map(({ image }) => image)).size > 1)
        this.report(
          'wrong_image',
          `${channel} differs between nodes: ${served.map(describeGuest).join(', ')}`,
        );
    }
    for (const { build, guest } of this.listOriginals())
      for (const location of labLocations) {
        const nearest = await this.findNearest(guest, location);
        const served = nearest?.node === location.node ? nearest : undefined;
        if (rank(build) === 0)
          lookups.push({
            ...location,
            name: guest.name,
            isChannel: false,
            isRequired: isSelected(this.#model, guest, location),
            images: [build.image],
            served,
          });
      }
    return lookups;
  }

  /** A mistyped family has no `stable`. After a replaced database, only a tag can show that there was one. */
  #mustHaveVersion(channel: string, guests: readonly Guest[]): boolean {
    const { stable, recoveredStable, builds } = this.#model;
    if (channel === 'latest') return builds.length > 0;
    const isKnown = !recoveredStable || isUnconfirmed(this.#model, guests);
    return stable !== undefined && isKnown && this.#hub.rules.family === intendedRules.family;
  }

  /** Checks the lookups and aliases after a scan or run, and that the problems explain every failure and are true. */
  async checkHealth({ isAfterRun }: { isAfterRun: boolean }): Promise<HealthView> {
    let view = await this.#readView(isAfterRun);
    // Names may follow up to one statistics interval later.
    if (listAliasDefects(view).length > 0) {
      await this.#hub.wait(broadcastInterval);
      view = await this.#readView(isAfterRun);
    }
    for (const { name, node } of listSilentLookups(view))
      this.report('silent', `${name} does not resolve on ${node}, and no problem concerns it`);
    for (const message of listUnreported(view)) this.report('silent', message);
    for (const { code, subject, nodes, message } of listRefutedProblems(view))
      this.report('stale_problems', `${code} (${[subject, ...nodes].join(', ')}) is not true: ${message}`);
    for (const defect of listAliasDefects(view)) this.report('selector_wrong', defect);
    if (isAfterRun) await this.#checkListedHolders(view);
    return view;
  }

  async #readView(isAfterRun: boolean): Promise<HealthView> {
    const lookups = await this.checkLookups();
    const problems = await this.listProblems({ isScanned: true });
    const { clusters } = this.#simulator.state();
    return {
      guests: listGuests(this.#simulator),
      model: this.#model,
      storage: this.#storage,
      aliasedChannel: aliasedChannels[this.#storage],
      offlineNodes: clusters.flatMap(({ nodes }) =>
        nodes.flatMap(({ name, online }) => (online ? [] : name)),
      ),
      fullNodes: [...this.fullNodes],
      volumes: clusters.flatMap(({ id, volumes }) => volumes.map((volume) => ({ ...volume, clusterId: id }))),
      restrictedClusters: clusters
        .filter(({ acl }) => !acl.some(({ role }) => role === 'PVEVMAdmin'))
        .map(({ id }) => id),
      lookups,
      problems,
      isAfterRun,
    };
  }

  /** Records that people have changed a cluster, so that the change is not attributed to Template Hub. */
  acceptChange(): void {
    this.#lastGuests = listGuests(this.#simulator);
  }

  /** Checks what tools would select in a cluster after a request, unless that request cannot have changed it. */
  async checkSelectors(clusterId: string, isWrite: boolean): Promise<void> {
    const body = await readResources(this.#simulator, clusterId);
    if (!isWrite && this.#checkedLists.get(clusterId) === body) return;
    this.#checkedLists.set(clusterId, body);
    const model = this.#model;
    const all = listGuests(this.#simulator);
    for (const event of listAliasEvents(
      { model, aliasedChannel: aliasedChannels[this.#storage] },
      this.#lastGuests,
      all,
    ))
      this.report('selector_wrong', event);
    for (const holder of listHolders(model, all)) model.aliasedClusters.add(holder.clusterId);
    this.#lastGuests = all;
    const guests = all.filter((guest) => guest.clusterId === clusterId);
    const view = { resources: parseResources(body), guests };
    // A user's VM that has the alias is not an unfinished copy.
    const copies = {
      ...view,
      guests: guests.filter(({ id, template }) => template || !model.foreign.has(id)),
    };
    const names = model.builds.flatMap((build) => build.names).flatMap((name) => [name, `${name}-replica`]);
    const defects = [
      ...checkFinished(copies, [model.policy.alias, ...names], this.#listDiskless(guests)),
      ...model.builds.flatMap((build) =>
        checkTags(view, listTags(build.image), findTaggedId(model, build, guests)),
      ),
    ];
    for (const defect of defects) this.report('selector_wrong', `${defect} in ${clusterId}`);
  }

  /**
   * Returns the IDs of the guests whose missing disk does not make them unfinished copies: people removed it, or
   * Proxmox is destroying the guest, and frees its unused volumes after its disks.
   */
  #listDiskless(guests: readonly Guest[]): Set<string> {
    const isBeingDestroyed = (guest: Guest) =>
      this.#simulator
        .state()
        .clusters.flatMap(({ tasks }) => tasks)
        .filter(({ type, status }) => type === 'qmdestroy' && status === 'running')
        .some(({ id, node }) => id === String(guest.vmid) && node === guest.node);
    const leaving = guests.filter(({ template, image }) => template && !image).filter(isBeingDestroyed);
    return new Set([...this.#model.damaged, ...leaving.map(({ id }) => id)]);
  }

  /** Checks that the resource list leads tools to a guest that has the alias on the holder's node. */
  async #checkListedHolders({ model, guests, offlineNodes }: HealthView): Promise<void> {
    const { alias } = model.policy;
    for (const cluster of ['lab', 'edge']) {
      await this.#simulator.control({ do: 'broadcast', cluster });
      const resources = parseResources(await readResources(this.#simulator, cluster));
      const local = guests.filter(
        ({ clusterId, node }) => clusterId === cluster && !offlineNodes.includes(node),
      );
      for (const { node } of listHolders(model, local)) {
        const selected = local.find((guest) => guest.vmid === selectByName(resources, alias, node));
        if (selected?.node !== node || selected.name !== alias)
          this.report('selector_wrong', `${alias} on ${node} does not select its holder`);
      }
    }
  }

  async listVersions() {
    const { family } = this.#hub.rules;
    return (await this.#hub.query(versionsQuery, { family }, versionsSchema)).versions;
  }

  /** Lists the problems, and checks their advice. It must fit the disks only if a scan has seen the last change. */
  async listProblems({ isScanned = false } = {}) {
    const problems = await this.#hub.query(problemsQuery, {}, problemsSchema);
    const copies = isScanned ? listImageCopies(this.#simulator.state()) : undefined;
    for (const problem of problems)
      for (const defect of listAdviceDefects(problem, copies)) this.report('bad_advice', defect);
    return problems;
  }

  /** Returns the build that `latest` must point to, unless people have made that ambiguous. */
  findLatest(): Build | undefined {
    const build = this.#model.builds
      .filter((item) => !item.revoked && rank(item) > 0)
      .toSorted((a, b) => rank(b) - rank(a))[0];
    const hasOriginal = this.listOriginals().some((original) => original.build === build);
    return build && hasOriginal && !listNamesakes(this.#model, build).length ? build : undefined;
  }

  async findNearest(original: Guest, { clusterId, node }: Location): Promise<Guest | undefined> {
    const result = await this.#hub.query(
      nearestQuery,
      { clusterId, vmid: original.vmid, node },
      nearestSchema,
    );
    return this.checkServed(
      `the template nearest to ${node} for ${describeGuest(original)}`,
      { clusterId, vmid: result?.vmid ?? null },
      ({ image }, { template }) => template && image === original.image,
    );
  }

  /** The copies of a deleted or restored original have nothing that they could be compared with. */
  #hasFirstOriginal(build: Build): boolean {
    return build.vmids.length === 1 && this.listOriginals().some((original) => original.build === build);
  }
}
