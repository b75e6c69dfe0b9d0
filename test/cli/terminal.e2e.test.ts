/** Terminal widths, colors and escape sequence injection. */
import { createServer, type Server } from 'node:http';
import { stripVTControlCharacters } from 'node:util';
import stringWidth from 'string-width';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { findSample, createTempFolder, runHubInProcess } from './support.ts';
import { runOnTerminal } from './terminal.ts';

const temp = createTempFolder();

beforeAll(async () => {
  await runHubInProcess(['import', findSample('s3_december')], temp);
});

afterAll(() => temp.remove());

function linesOf(shown: string): string[] {
  return stripVTControlCharacters(shown).split(/\r?\n/);
}

describe('tables', () => {
  it('fit an 80-column terminal and use colors', async () => {
    const shown = await runOnTerminal(['template', 'list'], temp);
    const lines = linesOf(shown);
    expect(lines[0]).toMatch(/^ +VMID +NAME +CLUSTER +NODE +ROLE$/);
    for (const line of lines) expect(stringWidth(line)).toBeLessThanOrEqual(80);
    expect(lines.some((line) => /^\d+ originals, /.test(line))).toBe(true);
    expect(shown).toMatch(/\[1m *VMID/);
  });

  it('fit narrow terminals and respect NO_COLOR', async () => {
    for (const columns of [50, 24]) {
      const environment = { NO_COLOR: '1' };
      const shown = await runOnTerminal(['template', 'list'], { ...temp, columns, environment });
      expect(shown).not.toContain('\u001B[');
      for (const line of linesOf(shown).slice(0, -2)) expect(stringWidth(line)).toBeLessThanOrEqual(columns);
    }
  });

  it('omit colors and respect COLUMNS if the output is not a terminal', async () => {
    const { stdout } = await runHubInProcess(['template', 'list'], temp);
    expect(stdout).not.toContain('\u001B');
    const narrow = await runHubInProcess(['stats'], { ...temp, environment: { COLUMNS: '40' } });
    for (const line of narrow.stdout.split('\n').slice(0, -2)) expect(line.length).toBeLessThanOrEqual(40);
  });

  it('show relative times by default and timestamps with --json', async () => {
    const { stdout } = await runHubInProcess(['template', 'list', '--json'], temp);
    expect(stdout).toMatch(/"lastVerifiedAt":"\d{4}-\d\d-\d\dT[\d:.]+Z"/);
    const shown = await runHubInProcess(['template', 'list'], temp);
    expect(shown.stdout).not.toMatch(/T\d\d:\d\d/);
    expect(shown.stdout).toMatch(/SEEN\n.* (\d+[smhd] ago|\d{4}-\d\d-\d\d)\n/);
  });
});

const evil = '\u001B[2J\u001B]0;owned\u0007evil\r\nname\u009B31m';

/** Starts a server that returns the same JSON for every request. */
function startStubServer(data: unknown): Promise<Server> {
  const server = createServer((request, response) => {
    request.resume().on('end', () => {
      response.setHeader('content-type', 'application/json').end(JSON.stringify(data));
    });
  });
  return new Promise((resolve) => server.listen(0, '127.0.0.1', () => resolve(server)));
}

async function runAgainst(server: Server, ...args: string[]) {
  const address = server.address();
  if (address === null || typeof address === 'string') throw new Error('no port');
  return runHubInProcess([...args, '--server', `http://127.0.0.1:${address.port}`], temp);
}

const planLine = {
  sourceVmid: 9000,
  sourceName: evil,
  sourceNode: null,
  targetNode: 'pve2',
  state: 'BLOCKED',
  vmid: null,
  method: null,
  targetStorage: null,
  cloneSourceVmid: null,
  bytes: null,
  spaceBytes: null,
  trafficBytes: null,
  reasonCode: 'NODE_OFFLINE',
  reason: `Node ${evil} is offline`,
  warnings: [],
};

/** The status that the CLI fetches after a plan. */
const status = { headline: { text: '', percent: null, estimatedEndAt: null, startsAt: null }, problems: [] };

describe('the CLI', () => {
  it('prints no control characters from a server response in text or JSON output', async () => {
    const cluster = {
      clusterId: 'lab',
      errorCode: null,
      errorMessage: null,
      remove: [],
      keep: [],
      warnings: [],
    };
    const plans = [{ ...cluster, lines: [planLine] }];
    const server = await startStubServer({ data: { ...status, payload: { plans, userErrors: [] } } });
    try {
      const plan = await runAgainst(server, 'replicate', 'plan');
      expect(plan).toMatchObject({ code: 0, stderr: '' });
      expect(plan.stdout).toContain('evil name');
      const all = await runAgainst(server, 'replicate', 'plan', '--all', '--json');
      expect(JSON.parse(all.stdout)).toMatchObject([{ lines: [{ sourceName: evil }] }]);
      for (const { stdout } of [plan, all]) expect(stdout.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
    } finally {
      server.close();
    }
  });

  it('prints a plan for a template whose source node is unknown', async () => {
    const cluster = {
      clusterId: 'lab',
      errorCode: null,
      errorMessage: null,
      remove: [],
      keep: [],
      warnings: [],
    };
    const plans = [{ ...cluster, lines: [{ ...planLine, sourceName: 'debian' }] }];
    const server = await startStubServer({ data: { ...status, payload: { plans, userErrors: [] } } });
    try {
      const { stdout } = await runAgainst(server, 'replicate', 'plan');
      expect(stdout).toMatch(/^lab: 1 blocked\n! blocked: debian \(9000\) on pve2: /);
    } finally {
      server.close();
    }
  });

  it('reports which fields are missing from a server response', async () => {
    const server = await startStubServer({
      data: { ...status, payload: { plans: [{ clusterId: 'lab' }], userErrors: [] } },
    });
    try {
      const { code, stderr } = await runAgainst(server, 'replicate', 'plan');
      expect(code).toBe(1);
      expect(stderr).toMatch(/^The response is missing fields .*lines.*same version\.\n$/);
    } finally {
      server.close();
    }
  });

  it('strips escape sequences from server error messages', async () => {
    const server = await startStubServer({ errors: [{ message: `no ${evil}`, extensions: { code: 'X' } }] });
    try {
      const { stderr } = await runAgainst(server, 'replicate', 'plan');
      expect(stderr.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
      expect(stderr).toContain('no evil');
    } finally {
      server.close();
    }
  });
});
