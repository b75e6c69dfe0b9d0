/** Follows a cluster through a run, and judges the server's lookups, copies, deletions and warnings by the model. */
import type { WorldCluster, WorldGuest } from '../../../../src/simulator/world/schema.ts';
import {
  findGuest,
  hasCause,
  isCurrent,
  isExposed,
  isTemplate,
  isTooOld,
  lacksAccess,
  listReplicas,
} from './model.ts';
import { nodes, originals, type Original } from './world.ts';

export const counters = ['failed_lookups', 'copies', 'deletions', 'warnings', 'behind'] as const;

export interface Finding {
  readonly counter: (typeof counters)[number];
  readonly message: string;
}

export interface Lookup {
  readonly original: Original;
  readonly node: string;
  readonly vmid: number | null;
  readonly reason: string | null;
}

export interface Warning {
  readonly code: string;
  readonly vmid: number | null;
  readonly vmids: readonly number[];
  readonly nodes: readonly string[];
  readonly message: string;
}

export class Oracle {
  readonly #report: (finding: Finding) => void;
  /** The replicas that have had a cause to be replaced since things last settled. */
  readonly #replaceable = new Set<number>();
  /** The names and nodes that a lookup has served, and that have had a current copy ever since. */
  readonly #served = new Set<string>();
  /** Whether a copy may have had to wait since things last settled. An exposed replica then goes at once. */
  #wasObstructed = false;

  constructor(report: (finding: Finding) => void) {
    this.#report = report;
  }

  /** Records that people have locked a guest, or that a node is off. */
  obstruct(): void {
    this.#wasObstructed = true;
  }

  /** Records the causes that exist now. */
  observe(cluster: WorldCluster): void {
    for (const original of originals)
      for (const replica of listReplicas(cluster, original))
        if (hasCause(cluster, replica, findGuest(cluster, original.vmid)))
          this.#replaceable.add(replica.vmid);
  }

  /** A lookup need not know yet that a copy has become current, but must not fail once it has known. */
  checkLookups(cluster: WorldCluster, lookups: readonly Lookup[]): void {
    this.observe(cluster);
    for (const { original, node, vmid, reason } of lookups) {
      const key = `${original.name} on ${node}`;
      const [copy] = this.#listCurrent(cluster, original, node);
      const wasServed = this.#served.delete(key);
      if (copy && vmid !== null) this.#served.add(key);
      if (copy && vmid === null && wasServed)
        this.#report({
          counter: 'failed_lookups',
          message: `${key}, although ${copy.vmid} is current: ${reason}`,
        });
    }
  }

  /** Judges the server's request to clone a guest. */
  checkCopy(cluster: WorldCluster, vmid: number): void {
    this.observe(cluster);
    const original = findOriginal(cluster, vmid);
    const sound = [findGuest(cluster, original.vmid), ...listReplicas(cluster, original)].filter(
      (guest) => !this.#replaceable.has(guest.vmid),
    );
    if (nodes.every((node) => sound.some((guest) => guest.node === node)))
      this.#report({
        counter: 'copies',
        message: `${original.name} was copied, although no node needed that`,
      });
  }

  /** Judges the server's request to delete a guest. An unfinished copy was judged when it began. */
  checkDeletion(cluster: WorldCluster, vmid: number): void {
    this.observe(cluster);
    const guest = findGuest(cluster, vmid);
    if (!isTemplate(guest)) return;
    const current = this.#listCurrent(cluster, findOriginal(cluster, vmid), guest.node);
    if (!this.#replaceable.has(vmid))
      this.#report({ counter: 'deletions', message: `Template ${vmid} was deleted without a cause` });
    else if (current.length === 1 && current.includes(guest))
      this.#report({
        counter: 'deletions',
        message: `Template ${vmid} was deleted before it had a successor`,
      });
  }

  /** Judges the state an hour after the last act, and forgets the causes that have ended. */
  checkSettled(cluster: WorldCluster, lookups: readonly Lookup[], warnings: readonly Warning[]): void {
    for (const lookup of lookups) this.#checkServed(cluster, lookup);
    for (const warning of warnings.filter((item) => !isNeeded(cluster, item)))
      this.#report({ counter: 'warnings', message: `${warning.code}: ${warning.message}` });
    const served = new Set(lookups.map(({ vmid }) => vmid));
    for (const vmid of this.#replaceable)
      if (served.has(vmid) || !cluster.guests.some((guest) => guest.vmid === vmid))
        this.#replaceable.delete(vmid);
    this.#wasObstructed = false;
    this.observe(cluster);
  }

  #checkServed(cluster: WorldCluster, { original, node, vmid, reason }: Lookup): void {
    const source = findGuest(cluster, original.vmid);
    const place = `${original.name} on ${node}`;
    const isBlocked = isTooOld(cluster, node, source);
    if (vmid === null) {
      const hasCopy = this.#listCurrent(cluster, original, node).length > 0;
      const counter = hasCopy ? 'failed_lookups' : 'behind';
      const hasSound = listReplicas(cluster, original).some(
        (replica) => replica.node === node && !this.#replaceable.has(replica.vmid),
      );
      if (hasCopy || hasSound || !isBlocked) this.#report({ counter, message: `${place}: ${reason}` });
      return;
    }
    const copy = findGuest(cluster, vmid);
    const name = copy.config['name'] ?? copy.config['hostname'] ?? '';
    const defects = Object.entries({
      'has other settings': !isCurrent(copy, source),
      'is open to more users': isExposed(cluster, copy, source),
      'was not replaced': hasCause(cluster, copy, source) && !isBlocked,
      [`is named ${name}`]: !name.startsWith(original.name),
    });
    for (const [defect] of defects.filter(([, applies]) => applies))
      this.#report({ counter: 'behind', message: `${place} is ${vmid}, which ${defect}` });
  }

  #listCurrent(cluster: WorldCluster, original: Original, node: string): WorldGuest[] {
    if (!cluster.nodes.some(({ name, online }) => name === node && online)) return [];
    const source = findGuest(cluster, original.vmid);
    const mayBeDeleted = (copy: WorldGuest) =>
      isExposed(cluster, copy, source) && (this.#wasObstructed || isTooOld(cluster, node, source));
    return [source, ...listReplicas(cluster, original)].filter(
      (copy) => copy.node === node && isCurrent(copy, source) && !mayBeDeleted(copy),
    );
  }
}

function findOriginal(cluster: WorldCluster, vmid: number): Original {
  return findGuest(cluster, vmid).type === originals[0].type ? originals[0] : originals[1];
}

/** Someone is needed if a replica that has stayed differs in its access, or if a node is too old for its new copy. */
function isNeeded(cluster: WorldCluster, warning: Warning): boolean {
  return originals.some((original) => {
    const source = findGuest(cluster, original.vmid);
    const replicas = listReplicas(cluster, original);
    const named = [warning.vmid ?? [], warning.vmids].flat();
    if (named.length > 0 && ![source, ...replicas].some(({ vmid }) => named.includes(vmid))) return false;
    if (warning.code === 'REPLICA_EXPOSED') return replicas.some((copy) => isExposed(cluster, copy, source));
    if (warning.code === 'GRANT_NOT_INHERITED')
      return replicas.some((copy) => lacksAccess(cluster, copy, source));
    return warning.nodes.some(
      (node) =>
        isTooOld(cluster, node, source) &&
        replicas.every((copy) => copy.node !== node || hasCause(cluster, copy, source)),
    );
  });
}
