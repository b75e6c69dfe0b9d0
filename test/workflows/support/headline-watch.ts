/** Checks that the status is calm and true throughout an ordinary workflow, and not only once it has settled. */
import { z } from 'zod';
import { listProblems } from './diagnosis.ts';
import { clusterId, type Lab, type LabSettings } from './lab.ts';

type Query = Lab['query'];

const headlineShape = z.object({ state: z.string(), text: z.string(), startsAt: z.string().nullable() });

const templateShape = z.object({
  clusterId: z.string(),
  node: z.string().nullable(),
  vmid: z.int(),
  name: z.string(),
  role: z.string(),
  integrity: z.string(),
  buildId: z.string().nullable(),
  tags: z.array(z.string()),
});

const pageShape = z.object({
  nodes: z.array(templateShape),
  pageInfo: z.object({ hasNextPage: z.boolean(), endCursor: z.string().nullable() }),
});

function readHeadline(query: Query) {
  return query('{ result: headline { state text startsAt } }', headlineShape);
}

/** Lists the templates that the scans have seen, without the outdated and orphaned copies. */
async function listPresent(
  query: Query,
  after: string | null = null,
): Promise<z.infer<typeof templateShape>[]> {
  const { nodes, pageInfo } = await query(
    `{ result: templates(first: 100, after: ${JSON.stringify(after)}, where: { state: { in: [PRESENT] } }) {
      nodes { clusterId node vmid name role integrity buildId tags }
      pageInfo { hasNextPage endCursor }
    } }`,
    pageShape,
  );
  return pageInfo.hasNextPage ? [...nodes, ...(await listPresent(query, pageInfo.endCursor))] : nodes;
}

export interface Expectations extends Pick<LabSettings, 'policy'> {
  /** The codes of the warnings that the workflow causes on purpose, such as that of a node that it reboots. */
  readonly warnings?: readonly string[];
  /** Whether the headline is read after every commit. Defaults to true. Alerts are checked in either case. */
  readonly watchesCommits?: boolean;
}

export class HeadlineWatch {
  readonly #lab: Lab;
  readonly #expectations: Expectations;
  /** The announced starts in epoch milliseconds, by the headline's text, and the number of edits before each. */
  readonly #starts = new Map<string, { startsAt: number; edits: number }>();
  #edits = 0;
  /** The first failure of a check after a commit, which must not be thrown into the server. */
  #failure: { readonly error: unknown } | undefined;

  constructor(lab: Lab, expectations: Expectations) {
    this.#lab = lab;
    this.#expectations = expectations;
    if (expectations.watchesCommits === false) return;
    lab.database?.watchCommits((query) =>
      this.#check(query).catch((error: unknown) => {
        this.#failure ??= { error };
      }),
    );
  }

  /** Records that someone has changed a guest, after which a copy may start later than announced. */
  noteEdit(): void {
    this.#edits += 1;
  }

  /** Throws if the status has been wrong after any commit or, on a real cluster, if it is wrong now. */
  async poll(): Promise<void> {
    const lab = this.#lab;
    if (this.#failure) throw this.#failure.error;
    if (!lab.database && lab.isServerRunning())
      await this.#check((source, shape) => lab.query(source, shape));
  }

  /** Like `poll`, and also throws if webhooks have been told of a problem that the workflow does not declare. */
  async finish(): Promise<void> {
    await this.poll();
    const alert = (await this.#lab.database?.listAlerts())?.find((code) => !this.#isDeclared(code));
    if (alert !== undefined) throw new Error(`Webhooks were alerted to ${alert}`);
  }

  #isDeclared(code: string): boolean {
    return this.#expectations.warnings?.includes(code) ?? false;
  }

  async #check(query: Query): Promise<void> {
    const { state, text, startsAt } = await readHeadline(query);
    let defect: string | undefined;
    if (state === 'WARNING' || state === 'ERROR') defect = await this.#findWarning(query);
    else if (state === 'OK') defect = await this.#findUnservedNode(query);
    else if (startsAt !== null) defect = this.#findPostponement(text, Date.parse(startsAt));
    if (defect === undefined) return;
    const time = new Date(this.#lab.now()).toISOString();
    throw new Error(`At ${time}, the headline was "${text}" (${state}): ${defect}`);
  }

  async #findWarning(query: Query): Promise<string | undefined> {
    const warning = (await listProblems({ query })).find(
      (problem) =>
        problem.severity !== 'INFO' && this.#lab.isOwnProblem(problem) && !this.#isDeclared(problem.code),
    );
    return warning && `${warning.code}: ${warning.message}`;
  }

  #findPostponement(text: string, startsAt: number): string | undefined {
    const announced = this.#starts.get(text);
    if (announced?.startsAt === startsAt) return undefined;
    // A rename changes the text. The start still dates from its first announcement, before that edit.
    const first = this.#starts.values().find((other) => other.startsAt === startsAt);
    this.#starts.set(text, first ?? { startsAt, edits: this.#edits });
    if (announced?.edits !== this.#edits || startsAt < announced.startsAt) return undefined;
    return `the start moved by ${startsAt - announced.startsAt} ms without an edit`;
  }

  async #findUnservedNode(query: Query): Promise<string | undefined> {
    const { policy } = this.#expectations;
    if (policy?.['mode'] === 'ON_DEMAND') return undefined;
    const { nodes, linkTarget } = this.#lab;
    const templates = await listPresent(query);
    const originals = templates
      .filter((template) => template.role === 'ORIGINAL' && this.#lab.isOwnGuest(template))
      .filter(({ tags }) => !policy?.templates?.exclude.tags.some((tag) => tags.includes(tag)));
    const places = [{ id: clusterId, nodes }, ...(linkTarget ? [linkTarget] : [])].flatMap((cluster) =>
      cluster.nodes.map((node) => `${cluster.id}/${node}`),
    );
    for (const [name, namesakes] of Map.groupBy(originals, (original) => original.name)) {
      const served = templates
        .filter(({ integrity }) => integrity === 'VERIFIED')
        .filter(({ buildId }) => namesakes.some((original) => original.buildId === buildId))
        .map((template) => `${template.clusterId}/${template.node}`);
      const unserved = places.find((place) => !served.includes(place));
      // A real server may have scanned since the headline was read.
      if (unserved && (await readHeadline(query)).state === 'OK') return `${unserved} lacks ${name}`;
    }
    return undefined;
  }
}
