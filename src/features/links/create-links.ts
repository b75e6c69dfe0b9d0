import type { StepExtension } from '../replication/order.ts';
import type { StepWays } from '../replication/step/ways.ts';
import { bookLeftovers } from './book-leftovers.ts';
import { chooseLinks, type LinkEnds } from './choose-links.ts';
import type { Link } from './link.ts';
import { equip, type LinksOptions, type LinkTools } from './links-options.ts';
import { readLinks } from './read-links.ts';
import { resetRules, setRules, tryRules, type LinkName } from './set-rules.ts';
import { createLinkWays } from './step/link-ways.ts';
import { confirmEnd, observeEnd } from './survey/read-end.ts';
import { surveyLink, type SurveyedLink } from './survey/survey-link.ts';
import { takeUpLinks } from './take-up-links.ts';
import { writeArrival } from './write-arrival.ts';

/** Links as the API asks for them. */
export interface LinkService {
  /** As they hold now, in the order of the clusters file. */
  list(): Promise<readonly Link[]>;
  /** What the next pass would do for links, without doing it. @throws ReplicationError CLUSTER_NOT_FOUND */
  plan(ends: LinkEnds): Promise<readonly SurveyedLink[]>;
  /** Sets the rules of a link, in place of the clusters file's. @throws InvalidPolicyError, ReplicationError */
  set(name: LinkName, rules: unknown): Promise<Link>;
  /** The link as other rules would have it, and what they would lead to. @throws InvalidPolicyError, ReplicationError */
  tryOut(name: LinkName, rules: unknown): Promise<{ readonly link: Link; readonly plan: SurveyedLink }>;
  /** Lets the clusters file's rules hold again. @throws ReplicationError */
  reset(name: LinkName): Promise<Link>;
}

/** Links as the replicator carries them out, and as the API asks for them. */
export interface Links {
  readonly extension: StepExtension;
  readonly ways: StepWays;
  readonly service: LinkService;
}

export function createLinks(options: LinksOptions): Links {
  const tools = equip(options);
  const { clock } = options;
  return {
    ways: createLinkWays(tools),
    extension: {
      kinds: ['TRANSFER'],
      register: (database, step) => writeArrival(database, step, new Date(clock.now())),
      takeUp: (pass) => takeUpLinks(tools, pass),
      takeStock: (stock) => bookLeftovers(stock, new Date(clock.now())),
    },
    service: createService(tools),
  };
}

function createService(tools: LinkTools): LinkService {
  const plan = async (link: Link): Promise<SurveyedLink> => {
    const observation = await confirmEnd(tools, await observeEnd(tools, link.from));
    return surveyLink(tools, link, { observation });
  };
  return {
    list: () => readLinks(tools),
    plan: async (ends) => Promise.all(chooseLinks(await readLinks(tools), ends).map(plan)),
    set: (name, rules) => setRules(tools, name, rules),
    tryOut: async (name, rules) => {
      const link = await tryRules(tools, name, rules);
      return { link, plan: await plan(link) };
    },
    reset: (name) => resetRules(tools, name),
  };
}
