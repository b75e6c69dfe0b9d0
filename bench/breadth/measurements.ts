/** Pairs the cases of each interface with the meter that measures them. */
import type { Browser } from 'playwright-core';
import type { Cost } from '../support/cost.ts';
import { listCommands } from './cases/cli.ts';
import { listPages } from './cases/dashboard.ts';
import { listDocuments } from './cases/graphql.ts';
import { programs } from './cases/library.ts';
import { listRequests } from './cases/rest.ts';
import { measurePage } from './meters/browser.ts';
import { measureCommand, measureLibrary } from './meters/process.ts';
import { measureGraphql, measureRest } from './meters/server.ts';
import type { Interface } from './report.ts';
import type { Subjects } from './shape.ts';
import type { Site } from './site.ts';

/** What only some interfaces need. */
export interface Tools {
  /** The folder of the installed package. */
  readonly application: string;
  getBrowser(): Promise<Browser>;
}

export interface Measurement {
  readonly interface: Interface;
  readonly name: string;
  /** @throws {Error} If the call fails or returns nothing. */
  measure(site: Site, tools: Tools): Promise<Cost>;
}

type Meter<Case> = (site: Site, measured: Case, tools: Tools) => Promise<Cost>;

/** Lists a measurement for each case. Each works on any site, and asks about that site's subjects. */
export function listMeasurements(subjects: Subjects): Measurement[] {
  const pair = <Case>(
    kind: Interface,
    listCases: (subjects: Subjects) => Readonly<Record<string, Case>>,
    meter: Meter<Case>,
  ) =>
    Object.keys(listCases(subjects)).map((name): Measurement => ({
      interface: kind,
      name,
      measure: (site, tools) => {
        const measured = listCases(site.shape.subjects)[name];
        if (measured === undefined) throw new Error('The name of the case depends on the inventory');
        return meter(site, measured, tools);
      },
    }));
  return [
    ...pair('graphql', listDocuments, measureGraphql),
    ...pair('rest', listRequests, measureRest),
    ...pair('dashboard', listPages, async (site, page, tools) =>
      measurePage(site, await tools.getBrowser(), page),
    ),
    ...pair('cli', listCommands, (site, command, tools) => measureCommand(site, tools.application, command)),
    ...pair(
      'library',
      () => programs,
      (site, program, tools) => measureLibrary(site, tools.application, program),
    ),
  ];
}
