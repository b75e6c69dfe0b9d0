/** Tries what people did on a cluster before the setup, and what Template Hub promises for their templates. */
import { z } from 'zod';
import { judgeExisting, type CloneResult, type Habits, type Problem, type Violation } from './oracle.ts';
import { cloneTemplate, listTemplates, type Template } from './recipe.ts';
import type { ClusterShape, NodeShape } from './shape.ts';
import type { Log, Site } from './site.ts';
import { imageName, toolPool, toolUser } from './world.ts';

/** Records the results of clones by name and tag, of a restricted user's clones, and of `/cluster/nextid`. */
export async function tryHabits(site: Site, cluster: ClusterShape): Promise<Habits> {
  const send = await site.logIn(cluster.id);
  const { status, reason, data } = await send('GET', '/cluster/nextid', {});
  return {
    '/cluster/nextid': { works: status === 200, result: status === 200 ? String(data) : reason },
    ...(await trySelectors(site, cluster)),
    ...(await tryPermissions(site, cluster)),
  };
}

function listNames({ past }: ClusterShape): string[] {
  return [...new Set(past?.templates.map(({ name }) => name))];
}

function describeClone(clone: CloneResult): string {
  return 'error' in clone ? clone.error : `the image "${clone.image}"`;
}

/**
 * Proxmox clones to another node only within shared storage, so such a clone stays where its source is. Only if the
 * request names that storage is a node refused that lacks it.
 */
function cloneTo(site: Site, source: Template, { name: node, guestStorage }: NodeShape) {
  return cloneTemplate(site, source, { node, storage: source.node === node ? guestStorage : source.storage });
}

/** A tool may take any match on its node, so all of them are cloned. Without one, it takes the cluster's first. */
async function trySelectors(site: Site, cluster: ClusterShape): Promise<Habits> {
  const templates = listTemplates(site, cluster.id);
  const selectors = [...listNames(cluster), ...(cluster.namesake ? [imageName] : [])].flatMap((word) => [
    { label: `name ${word}`, matches: templates.filter(({ name }) => name === word) },
    { label: `tag ${word}`, matches: templates.filter(({ tags }) => tags.includes(word)) },
  ]);
  const habits: Habits = {};
  for (const node of cluster.nodes.filter(({ guestStorage }) => guestStorage))
    for (const { label, matches } of selectors) {
      const own = matches.filter((match) => match.node === node.name);
      const clones: CloneResult[] = [];
      for (const source of own.length > 0 ? own : matches.slice(0, 1))
        clones.push(await cloneTo(site, source, node));
      habits[`a clone by ${label} on ${node.name}`] = {
        works: clones.length === 1 && clones.every((clone) => 'image' in clone),
        result: clones.map(describeClone).join(' or ') || 'no match',
      };
    }
  return habits;
}

/** A disk is refused only if every template that holds it is. A refusal is as intended as a clone. */
async function tryPermissions(site: Site, { id, past }: ClusterShape): Promise<Habits> {
  const templates = listTemplates(site, id);
  const habits: Habits = {};
  for (const { image } of past?.grantee ? past.templates : []) {
    const clones: CloneResult[] = [];
    for (const source of templates.filter((template) => template.image === image))
      clones.push(await cloneTemplate(site, source, { node: source.node, user: toolUser, pool: toolPool }));
    const isCloned = clones.some((clone) => 'image' in clone);
    const failure = clones.map(describeClone).find((text) => !text.includes('VM.Clone'));
    if (!isCloned && failure) throw new Error(`${toolUser} is not refused, but cannot clone: ${failure}`);
    habits[`${toolUser} cloning "${image}"`] = { works: true, result: isCloned ? 'a clone' : 'a refusal' };
  }
  return habits;
}

/** Clones each existing template on each node with guest storage, from the VMID that the lookup prints. */
export async function checkExisting(
  site: Site,
  { cluster, status, log }: { cluster: ClusterShape; status: readonly Problem[]; log: Log },
): Promise<Violation[]> {
  const problems = status.filter(({ clusterId }) => clusterId === cluster.id);
  const violations: Violation[] = [];
  for (const name of listNames(cluster))
    for (const node of cluster.nodes.filter(({ guestStorage }) => guestStorage)) {
      const clone = await cloneByLookup(site, { clusterId: cluster.id, node, name });
      const message = `existing template ${name}, ${cluster.id}/${node.name}: ${describeClone(clone)}`;
      log(message);
      const kinds = judgeExisting({ cluster, name, node, clone, problems });
      violations.push(...kinds.map((kind) => ({ kind, message })));
    }
  return violations;
}

async function cloneByLookup(
  site: Site,
  { clusterId, node, name }: { clusterId: string; node: NodeShape; name: string },
): Promise<CloneResult> {
  const location = [`--cluster=${clusterId}`, `--node=${node.name}`];
  const { code, stdout, stderr } = await site.hub(['template', 'resolve', name, ...location, '--json']);
  if (code !== 0) return { error: `the lookup failed: ${(stdout + stderr).replaceAll(/\s+/g, ' ')}` };
  const { vmid } = z.object({ vmid: z.int() }).parse(JSON.parse(stdout));
  const source = listTemplates(site, clusterId).find((template) => template.vmid === vmid);
  return source ? cloneTo(site, source, node) : { error: `the lookup printed ${vmid}, which is no template` };
}
