/** Measures the server's cost of GraphQL and REST requests that no cache serves. */
import { medianCost, type Cost } from '../../support/cost.ts';
import type { RestCase } from '../cases/rest.ts';
import { findEmptyFields, requireText } from '../responses.ts';
import { credentials, type Site } from '../site.ts';

/** The first request also parses the document and compiles code, and the median ignores it. */
const samples = 5;
/** Sampling stops after this much CPU time, so a slow request is sent only once. */
const budgetMs = 1000;

export function measureGraphql(site: Site, document: string): Promise<Cost> {
  return measureRequest(site, async () => {
    const empty = findEmptyFields(await site.execute(document));
    if (empty.length > 0) throw new Error(`These fields are empty: ${empty.join(', ')}`);
  });
}

export function measureRest(site: Site, { path, expected }: RestCase): Promise<Cost> {
  return measureRequest(site, async () => {
    const response = await fetch(site.server.url + path, { headers: credentials });
    const text = await response.text();
    if (!response.ok) throw new Error(`The status is ${response.status}: ${text}`);
    requireText(text, expected);
  });
}

async function measureRequest(site: Site, send: () => Promise<void>): Promise<Cost> {
  const costs: Cost[] = [];
  while (costs.length < samples && costs.reduce((sum, { cpuMs }) => sum + cpuMs, 0) < budgetMs) {
    site.invalidate();
    costs.push(await site.server.measure(send));
  }
  if (costs.some(({ statements }) => statements === 0)) throw new Error('A response came from a cache');
  return medianCost(costs);
}
