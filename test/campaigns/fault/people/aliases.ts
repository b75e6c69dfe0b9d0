/** The rules for the alias, in terms of the simulator and of what people did. */
import { tampered } from '../sources/disruption.ts';
import { findBuild, isPeoples, isUnconfirmed, mayBeRevoked, type Build, type Model } from './model.ts';
import { isChannelProblem, namesChannel, type HealthView, type Lookup } from './view.ts';
import { describeGuest, locations, type Guest } from './world.ts';

/** A copy that people have adopted as an original did not get its name from them. */
function isCopy(model: Model, guest: Guest): boolean {
  return !isPeoples(model, guest) || (model.adopted.has(guest.id) && !model.foreign.has(guest.id));
}

/** Lists the copies that have the alias. */
export function listHolders(model: Model, guests: readonly Guest[]): Guest[] {
  return guests.filter((guest) => guest.name === model.policy.alias && isCopy(model, guest));
}

/** Lists the guests of people that a tool could select instead of a holder. Packer and Ansible also select containers by name. */
export function listNamesakeGuests(model: Model, guests: readonly Guest[]): Guest[] {
  return guests.filter((guest) => guest.name === model.policy.alias && !isCopy(model, guest));
}

/** Returns whether a user's template keeps the alias from being used in a cluster for the first time. */
function isWithheld(model: Model, guests: readonly Guest[], cluster: string): boolean {
  return (
    !model.aliasedClusters.has(cluster) &&
    listNamesakeGuests(model, guests).some(
      ({ clusterId, template, type }) => clusterId === cluster && template && type === 'qemu',
    )
  );
}

type AliasState = Pick<HealthView, 'model' | 'aliasedChannel'>;

/** Returns whether the alias awaits the confirmation of a promotion. `latest` has none. */
function isFrozen({ model, aliasedChannel }: AliasState, guests: readonly Guest[]): boolean {
  return aliasedChannel !== 'latest' && isUnconfirmed(model, guests);
}

/** Returns whether a copy is revoked, modified or damaged. */
function isUnsafe(model: Model, { id, image, config }: Guest): boolean {
  const isModified = model.edited.has(id) || config['ciuser'] === tampered;
  return isModified || model.damaged.has(id) || (findBuild(model, image)?.revoked ?? true);
}

/** Lists what Template Hub must not have done to the alias between two moments. */
export function listAliasEvents(
  { model, aliasedChannel }: AliasState,
  before: readonly Guest[],
  after: readonly Guest[],
): string[] {
  const holders = listHolders(model, after);
  const mustStay = isFrozen({ model, aliasedChannel }, before);
  const lost = listHolders(model, before)
    .filter((former) => !isUnsafe(model, former) && !mayBeRevoked(model, former.image))
    .flatMap((former) => {
      const successors = holders.filter(({ node }) => node === former.node);
      if (successors.length === 0)
        return `${describeGuest(former)} lost the alias before its successor had it`;
      return mustStay && !successors.some(({ image }) => image === former.image)
        ? `${describeGuest(former)} lost the alias before the promotions were confirmed`
        : [];
    });
  const premature = holders
    .filter(({ clusterId }) => isWithheld(model, before, clusterId))
    .map((holder) => `${describeGuest(holder)} got the alias although a user's template had it first`);
  return [...lost, ...premature];
}

/** Checks that each node has one holder of the channel's version, or a problem that says what it has instead. */
export function listAliasDefects(view: HealthView): string[] {
  const { model, guests } = view;
  return locations.flatMap(({ clusterId, node }) => {
    const holders = listHolders(model, guests).filter((holder) => holder.node === node);
    const lookup = findLookup(view, node);
    const found = `${model.policy.alias} on ${node} is ${holders.map(describeGuest).join(' and ') || 'nothing'}`;
    // Nothing can be renamed on a node that is offline.
    const isOnline = !view.offlineNodes.includes(node);
    if (isOnline && holders.some((holder) => isUnsafe(model, holder))) return `${found}, which is unsafe`;
    if (isFrozen(view, guests) || isWithheld(model, guests, clusterId)) return [];
    if (isOnline && holders.length > 1) return found;
    const [holder] = holders;
    const { served } = lookup ?? {};
    // An original keeps its name, so that a replica next to it must carry the alias.
    if (isOnline && served && !isPeoples(model, served))
      return holder?.id === served.id ? [] : `${found}, but the lookup returns ${describeGuest(served)}`;
    if (!lookup?.isRequired || lookup.images.length === 0) return [];
    if (holder ? hasVersion(holder, lookup) : !isOnline) return [];
    const code = holder ? 'ALIAS_BEHIND' : 'ALIAS_MISSING';
    return isReported(code, lookup, view) ? [] : `${found}, and no problem ${code} lists the node`;
  });
}

function findLookup({ lookups, aliasedChannel }: HealthView, node: string): Lookup | undefined {
  return lookups.find((lookup) => lookup.isChannel && lookup.name === aliasedChannel && lookup.node === node);
}

function hasVersion({ image = '' }: Guest, { served, images }: Lookup): boolean {
  return served ? image === served.image : images.includes(image);
}

/** A channel that cannot be cloned has an error of its own, which also explains why its alias is missing. */
function isReported(
  code: string,
  lookup: Lookup,
  { problems, isAfterRun, offlineNodes }: HealthView,
): boolean {
  const isAbsent = code === 'ALIAS_MISSING' && !lookup.served;
  return problems.some((problem) =>
    isChannelProblem(problem)
      ? (/REVOKED|GONE/.test(problem.code) || (isAbsent && problem.nodes.includes(lookup.node))) &&
        namesChannel(problem, lookup)
      : problem.code === code &&
        problem.nodes.includes(lookup.node) &&
        // An offline node has a warning of its own.
        (problem.severity !== 'INFO' || !isAfterRun || offlineNodes.includes(lookup.node)),
  );
}

/** Lists the nodes on which the alias could stand for `build`, but does not. */
export function listUnaliasedNodes(
  { model, guests }: Pick<HealthView, 'model' | 'guests'>,
  build: Build | undefined,
): string[] {
  const holders = listHolders(model, guests).filter(({ image }) => image === build?.image);
  return locations
    .filter(({ clusterId }) => !isWithheld(model, guests, clusterId))
    .flatMap(({ node }) => (holders.some((holder) => holder.node === node) ? [] : node));
}
