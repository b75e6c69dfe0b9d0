import { z } from 'zod';
import { broadcastInterval } from '../../../../src/simulator/engine/statistics.ts';
import type { Simulator } from '../../../../src/simulator/simulator.ts';
import { tampered } from '../sources/disruption.ts';
import {
  listSilentLookups,
  listStaleProblems,
  listVmids,
  problemSchema,
  type Lookup,
  type Problem,
} from './health.ts';
import type { Hub } from './hub.ts';
import { findBuild, listNamesakes, rank, readVersion, type Build, type Model } from './model.ts';
import {
  checkAlias,
  checkFinished,
  checkTags,
  findKeptHolder,
  parseResources,
  readResources,
  type ClusterView,
} from './selectors.ts';
import {
  alias,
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
    | 'false_success'
    | 'selector_wrong'
    | 'silent'
    | 'stale_problems'
    | 'not_converged';
  readonly message: string;
}

const resolveQuery = `query ($family: String!, $channel: String!, $clusterId: String, $node: String) {
  result: resolveTemplate(family: $family, channel: $channel, clusterId: $clusterId, node: $node) { vmid version reason }
}`;
const nearestQuery = `query ($clusterId: String, $vmid: Int!, $node: String!) {
  result: nearestTemplate(clusterId: $clusterId, vmid: $vmid, node: $node) { vmid }
}`;
const problemsQuery =
  '{ result: problems { kind code severity subject clusterId nodes vmid message commands } }';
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
  /** IDs of finished copies whose disk people have removed. */
  readonly damaged = new Set<string>();
  /** The nodes whose pool another guest has filled. */
  readonly fullNodes = new Set<string>();
  /** IDs of the guests that had the alias when the database was lost. Cleared once `stable` is known again. */
  readonly formerHolders = new Set<string>();
  /** The last resource list of each cluster that the selectors were checked against. */
  readonly #checkedLists = new Map<string, string>();
  readonly #hub: Hub;
  readonly #simulator: Simulator;
  readonly #model: Model;

  constructor(hub: Hub, simulator: Simulator, model: Model) {
    this.#hub = hub;
    this.#simulator = simulator;
    this.#model = model;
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
    if (channel === 'stable' && result.version !== null) this.formerHolders.clear();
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
    if (!guest || !build || this.#isTampered(guest) || !isExpected(build, guest))
      this.report('wrong_image', message);
    else if (guest.config['ciuser'] === tampered)
      this.report('wrong_image', `${message}, a copy of an edited source`);
    if (build?.revoked) this.report('revoked_served', message);
    return guest;
  }

  /** Checks all lookups. Template Hub must have scanned the clusters since the last change in Proxmox. */
  async checkLookups(): Promise<Lookup[]> {
    const lookups: Lookup[] = [];
    for (const channel of ['latest', 'stable']) {
      const served: Guest[] = [];
      for (const location of locations) {
        const { guest, version } = await this.resolve(channel, location);
        if (guest) served.push(guest);
        const images = this.#model.builds
          .filter(({ names }) => names.some((name) => readVersion(name) === version))
          .map(({ image }) => image);
        if (version !== null || this.#mustHaveVersion(channel))
          lookups.push({ ...location, name: channel, isChannel: true, images, served: guest });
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
        const nearest = await this.#findNearest(guest, location);
        const served = nearest?.node === location.node ? nearest : undefined;
        if (rank(build) === 0)
          lookups.push({ ...location, name: guest.name, isChannel: false, images: [build.image], served });
      }
    return lookups;
  }

  /** A mistyped family and a replaced database may not know `stable`, so that nothing requires it. */
  #mustHaveVersion(channel: string): boolean {
    const { stable, recoveredStable, builds } = this.#model;
    if (channel === 'latest') return builds.length > 0;
    return stable !== undefined && !recoveredStable && this.#hub.rules.family === intendedRules.family;
  }

  /** Checks the lookups after a scan or run, and that the problems explain every failure and have a cause. */
  async checkHealth({ isAfterRun }: { isAfterRun: boolean }): Promise<void> {
    const lookups = await this.checkLookups();
    const problems = await this.listProblems();
    const replicated = new Map<Problem, string[]>();
    for (const problem of problems.filter(({ subject }) => subject === 'replicas'))
      replicated.set(problem, await this.#listReplicatedNodes(problem));
    const { clusters } = this.#simulator.state();
    const view = {
      guests: listGuests(this.#simulator),
      model: this.#model,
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
      replicated,
      isAfterRun,
    };
    for (const { name, node } of listSilentLookups(view))
      this.report('silent', `${name} does not resolve on ${node}, and no problem concerns it`);
    for (const { code, subject, nodes, message } of listStaleProblems(view))
      this.report('stale_problems', `${code} (${[subject, ...nodes].join(', ')}) has no cause: ${message}`);
  }

  async #listReplicatedNodes({ clusterId, vmid: source, nodes }: Problem): Promise<string[]> {
    const replicated: string[] = [];
    for (const node of source === null ? [] : nodes) {
      const result = await this.#hub.query(nearestQuery, { clusterId, vmid: source, node }, nearestSchema);
      const guest = listGuests(this.#simulator).find(
        (item) => result && hasAddress(item, { clusterId, ...result }),
      );
      if (guest?.node === node && guest.vmid !== source) replicated.push(node);
    }
    return replicated;
  }

  /** Checks what tools would select in a cluster at this moment, unless its resource list is unchanged. */
  async checkSelectors(clusterId: string): Promise<void> {
    const body = await readResources(this.#simulator, clusterId);
    if (this.#checkedLists.get(clusterId) === body) return;
    this.#checkedLists.set(clusterId, body);
    const view = this.#toView(clusterId, body);
    const { builds } = this.#model;
    const names = builds.flatMap((build) => build.names).flatMap((name) => [name, `${name}-replica`]);
    const defects = [
      ...checkFinished(view, [alias, ...names], this.damaged),
      ...builds.flatMap(({ image, originalId }) => checkTags(view, listTags(image), originalId)),
    ];
    for (const defect of defects) this.report('selector_wrong', `${defect} in ${clusterId}`);
  }

  /** Checks that the alias agrees with the channel's lookups, at the latest one statistics interval after a run. */
  async checkAliases(channel: string): Promise<void> {
    if ((await this.#listAliasDefects(channel)).length === 0) return;
    await this.#hub.wait(broadcastInterval);
    for (const defect of await this.#listAliasDefects(channel)) this.report('selector_wrong', defect);
  }

  async #listAliasDefects(channel: string): Promise<string[]> {
    const { builds, foreign, edited, adopted } = this.#model;
    const isUnsafe = ({ id, image }: Guest) =>
      edited.has(id) || findBuild(this.#model, image)?.revoked === true;
    const problems = await this.listProblems();
    const defects: string[] = [];
    for (const cluster of ['lab', 'edge']) {
      await this.#simulator.control({ do: 'broadcast', cluster });
      const view = this.#toView(cluster, await readResources(this.#simulator, cluster));
      const isReported = problems.some(
        ({ code, clusterId }) => code === 'TAGS_NOT_APPLIED' && clusterId === cluster,
      );
      for (const location of locations.filter(({ clusterId }) => clusterId === cluster)) {
        const { guest } = await this.resolve(channel, location);
        const former = view.guests.filter(
          ({ id, node }) => node === location.node && this.formerHolders.has(id) && !foreign.has(id),
        );
        const served = guest ?? (channel === 'stable' ? findKeptHolder(former, alias, isUnsafe) : undefined);
        const isOriginal =
          builds.some(({ originalId }) => originalId === served?.id) || adopted.has(served?.id ?? '');
        // If an edited copy or a full pool blocks the copy, the error names that cause instead of the original.
        const blockers = view.guests.filter(
          ({ id, node, image }) => edited.has(id) && node === location.node && image === served?.image,
        );
        const namesBlocker = (problem: Problem) =>
          blockers.some((copy) => hasAddress(problem, copy)) ||
          (problem.code === 'STORAGE_LOW' && this.fullNodes.has(location.node));
        const isCopyMissing = problems
          .filter(({ clusterId, nodes }) => clusterId === cluster && nodes.includes(location.node))
          .some(
            (problem) =>
              (served && listVmids(problem).includes(served.vmid)) ||
              (problem.severity === 'ERROR' && namesBlocker(problem)),
          );
        defects.push(
          ...checkAlias(view, {
            alias,
            node: location.node,
            served,
            isOriginal,
            foreign,
            isReported,
            isCopyMissing,
            isUnsafe,
          }),
        );
      }
    }
    return defects;
  }

  #toView(cluster: string, body: string): ClusterView {
    const guests = listGuests(this.#simulator).filter(({ clusterId }) => clusterId === cluster);
    return { resources: parseResources(body), guests };
  }

  async listVersions() {
    const { family } = this.#hub.rules;
    return (await this.#hub.query(versionsQuery, { family }, versionsSchema)).versions;
  }

  listProblems() {
    return this.#hub.query(problemsQuery, {}, problemsSchema);
  }

  /** Checks that the status after a run does not hide a defect. */
  async checkStatus(): Promise<void> {
    const problems = await this.listProblems();
    for (const guest of listGuests(this.#simulator)) {
      const claimsLineage = guest.config['description'] !== undefined && !this.#model.adopted.has(guest.id);
      if (claimsLineage && this.#isTampered(guest) && !problems.some((problem) => hasAddress(problem, guest)))
        this.report('false_success', `no problem names ${describeGuest(guest)}`);
    }
    if (problems.length === 0)
      for (const defect of await this.listDefects())
        this.report('false_success', `no problem is reported, but ${defect}`);
    const versions = await this.listVersions();
    for (const { name } of versions.filter(({ state }) => state === 'READY'))
      for (const location of locations) {
        const { guest, reason } = await this.resolve(name, location);
        if (!guest) this.report('false_success', `${name} is READY, but: ${reason}`);
      }
  }

  /** Returns the build that `latest` must point to, unless people have made that ambiguous. */
  findLatest(): Build | undefined {
    const build = this.#model.builds
      .filter((item) => !item.revoked && rank(item) > 0)
      .toSorted((a, b) => rank(b) - rank(a))[0];
    const hasOriginal = this.listOriginals().some((original) => original.build === build);
    return build && hasOriginal && !listNamesakes(this.#model, build).length ? build : undefined;
  }

  /** Lists the lookups that must return the right build with its current settings, but do not. */
  async listDefects(): Promise<string[]> {
    const defects: string[] = [];
    const originals = this.listOriginals();
    const stable = this.#model.recoveredStable ? undefined : findBuild(this.#model, this.#model.stable);
    for (const [channel, build] of Object.entries({ latest: this.findLatest(), stable })) {
      if (!build || build.revoked) continue;
      const hasOriginal = originals.some((original) => original.build === build);
      for (const location of locations) {
        // Without an original, existing copies must be served, but no copy can be created or updated.
        if (!hasOriginal && !this.#hasCopy(build, location)) continue;
        const { guest, reason } = await this.resolve(channel, location);
        if (!isCurrent(guest, build, location))
          defects.push(
            `${channel} on ${location.node} is not a current ${build.image}: ${guest ? describeGuest(guest) : reason}`,
          );
      }
    }
    for (const { build, guest } of originals.filter((original) => rank(original.build) === 0))
      for (const location of labLocations)
        if (!isCurrent(await this.#findNearest(guest, location), build, location))
          defects.push(`${location.node} has no current copy of ${describeGuest(guest)}`);
    return defects;
  }

  async #findNearest(original: Guest, { clusterId, node }: Location): Promise<Guest | undefined> {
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

  #hasCopy(build: Build, location: Location): boolean {
    return listGuests(this.#simulator).some(
      (guest) =>
        guest.name.startsWith('debian') && !this.#isTampered(guest) && isCurrent(guest, build, location),
    );
  }

  #isTampered({ id }: Guest): boolean {
    return this.#model.foreign.has(id) || this.#model.edited.has(id);
  }
}

function isCurrent(guest: Guest | undefined, build: Build, { node }: Location): boolean {
  return guest?.node === node && guest.image === build.image && guest.config['ciuser'] === build.user;
}

interface Address {
  readonly clusterId: string | null;
  readonly vmid: number | null;
}

function hasAddress(item: Address, address: Address): boolean {
  return item.clusterId === address.clusterId && item.vmid === address.vmid;
}
