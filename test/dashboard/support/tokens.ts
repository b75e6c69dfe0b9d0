import type { Page } from 'playwright-core';
import { z } from 'zod';
import type { Dashboard } from './open-dashboard.ts';

/** Creates an API token. Only the first token can be created without `adminToken`. */
export async function createToken(
  { url }: Dashboard,
  {
    name,
    role,
    clusterIds,
    adminToken,
  }: { name: string; role: string; clusterIds?: string[]; adminToken?: string },
): Promise<string> {
  const expiresAt = new Date(Date.now() + 3_600_000).toISOString();
  const query = `mutation { createToken(input: { name: "${name}", role: ${role}, clusterIds: ${JSON.stringify(clusterIds ?? null)}, expiresAt: "${expiresAt}" }) { token } }`;
  const headers = {
    'content-type': 'application/json',
    ...(adminToken && { authorization: `Bearer ${adminToken}` }),
  };
  const response = await fetch(`${url}/graphql`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ query }),
  });
  const schema = z.object({ data: z.object({ createToken: z.object({ token: z.string() }) }) });
  return schema.parse(await response.json()).data.createToken.token;
}

/** Opens a page in a new browser context and signs in with `token`. */
export async function signIn(dashboard: Dashboard, path: string, token: string): Promise<Page> {
  const page = await dashboard.open(path);
  await page.getByRole('dialog').locator('input').fill(token);
  await page.keyboard.press('Enter');
  return page;
}
