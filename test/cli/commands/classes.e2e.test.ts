/** Class and run control commands, tested against a running server with simulated clusters. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { buildWorkbook, encode, toRows } from '../../domain/roster-file/files.ts';
import { openCliSession } from '../session.ts';
import { runHubInProcess } from '../support.ts';
import { runOnTerminal } from '../terminal.ts';

const session = openCliSession();
let url = '';

beforeAll(async () => {
  const args = '--world classroom --speed 50 --write-clusters clusters.json --json'.split(' ');
  await session.start(['simulator', ...args]).waitFor(/^\{"addresses"/);
  ({ url } = await session.serve([], { REPLICATE_AT_START: 'false', REPLICATION_INTERVAL: '0' }));
  await runHubInProcess(['scan', '--server', url], session);
});

afterAll(() => session.close());

function hub(...args: string[]) {
  return runHubInProcess([...args, '--server', url], session);
}

/** Returns a function that runs the command in a terminal and responds to its prompt. */
function onTerminal(...args: string[]) {
  return (typed: string) => runOnTerminal(args, { ...session, typed });
}

async function runJson(...args: string[]): Promise<unknown> {
  const { code, stdout, stderr } = await hub(...args, '--json');
  if (code !== 0) throw new Error(stderr);
  return JSON.parse(stdout);
}

describe('template-hub class', () => {
  it('creates a draft class', async () => {
    const args = 'class create Rust --cluster classroom --source 9000 --students 2 --teacher ada'.split(' ');
    expect(await runJson(...args)).toMatchObject({
      databaseId: 1,
      name: 'Rust',
      teacher: 'ada',
      state: 'DRAFT',
      machines: [],
    });
    const { stdout } = await hub('class', 'show', '1');
    expect(stdout.match(/template-hub class deploy.*/g)).toEqual([
      `template-hub class deploy 1 --server ${url}`,
      `template-hub class deploy 1 --teacher-only --server ${url}`,
    ]);
  });

  it('prints the deployment plan with --dry-run and creates no VMs', async () => {
    const { code, stdout } = await hub('class', 'deploy', '1', '--dry-run');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^ {2}create +base Rust-base-room1 on room1 \(full clone, 16\.0 GiB\)$/m);
    expect(stdout).toMatch(/^ {2}create +student Rust-1 on room\d \(linked clone\)$/m);
    expect(await runJson('class', 'show', '1')).toMatchObject({ machines: [] });
  });

  it('deploys a class and prints each step', async () => {
    const { code, stdout } = await hub('class', 'deploy', '1');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^done +100% {2}Rust-base-room1/m);
    expect(stdout).toMatch(/^student +1 +Rust-1 +\d+ +room\d +stopped/m);
  });

  it('adds a student and resets a single student VM', async () => {
    expect(await runJson('class', 'add-students', '1', '1')).toMatchObject({ run: { outcome: 'SUCCEEDED' } });
    const before = await readStudents();
    expect(before.map((student) => student.number)).toEqual([1, 2, 3]);
    const reset = await runJson('class', 'reset', '1', '2', '--yes');
    expect(reset).toMatchObject({ plan: { create: [{ number: 2 }], remove: [{ vmid: before[1]?.vmid }] } });
    const after = await readStudents();
    expect(after[1]?.vmid).toBe(before[1]?.vmid);
    expect([after[0], after[2]]).toEqual([before[0], before[2]]);
  });

  it('requires confirmation to delete or reset VMs', async () => {
    for (const args of [
      ['delete', '1'],
      ['reset', '1', '2'],
      ['publish', '1'],
    ]) {
      const { code, stdout, stderr } = await hub('class', ...args);
      const plan = /^ {2}image {3}the original .*\n {2}use {5}base Rust-base-room1 \(10000\)\n$/;
      const preview = args[0] === 'reset' ? expect.stringMatching(plan) : '';
      expect([code, stdout]).toEqual([2, preview]);
      expect(stderr).toMatch(/^This would .* class Rust \(server: http:\S+\)\. Cannot prompt .* Pass --yes/);
    }
    expect((await hub('class', 'delete', '1', '--dry-run')).code).toBe(0);
    expect(await readStudents()).toHaveLength(3);
  });

  it('asks for confirmation of a reset when run in a terminal', async () => {
    const wrong = await onTerminal('class', 'reset', '1', '2', '--server', url)('Rust-3');
    expect(wrong).toContain('Type "Rust" to confirm: ');
    expect(wrong).toContain('The name you typed does not match the name in the prompt. Nothing was changed.');
    const before = await readStudents();
    expect(await onTerminal('class', 'reset', '1', '2', '--server', url)('Rust-2')).toMatch(/✓.* Rust-2 →/);
    expect((await readStudents())[1]?.vmid).toBe(before[1]?.vmid);
  });

  it('names whose work a reset deletes, and requires a selection', async () => {
    expect((await hub('class', 'reset', '1', '--all', '--teacher')).stderr).toMatch(
      /the teacher, student 1, student 2, and student 3/,
    );
    expect((await hub('class', 'reset', '1', '--yes')).code).toBe(2);
  });

  it('publishes the teacher VM and shows which students are behind', async () => {
    expect(await runJson('class', 'publish', '1', '--yes')).toMatchObject({ class: { revision: 1 } });
    await runJson('class', 'reset', '1', '2', '--yes');
    expect(await readStudents()).toMatchObject([{ revision: 0 }, { revision: 1 }, { revision: 0 }]);
    expect((await hub('class', 'show', '1')).stdout).toMatch(/^student +1 .* 0 behind/m);
    const [header = '', ...lines] = (await hub('class', 'export', '1')).stdout.trim().split('\n');
    const column = header.split(',').indexOf('Revision');
    expect(lines.map((line) => line.split(',')[column])).toEqual(['0', '1', '0']);
    await runJson('class', 'reset', '1', '--all', '--yes');
    expect(await readStudents()).toMatchObject([{ revision: 1 }, { revision: 1 }, { revision: 1 }]);
  });

  it('deletes a class without deleting the original templates', async () => {
    expect(await runJson('class', 'delete', '1', '--yes')).toMatchObject({
      class: { state: 'DELETED' },
      run: { outcome: 'SUCCEEDED' },
    });
    expect(await runJson('stats')).toMatchObject({ originalTemplates: 2, classTemplates: 0 });
  });

  it('reports an unknown class ID', async () => {
    const { code, stderr } = await hub('class', 'deploy', '99', '--json');
    expect(code).toBe(1);
    expect(JSON.parse(stderr)).toMatchObject({ error: { code: 'CLASS_NOT_FOUND' } });
    expect((await hub('class', 'show', '99')).stderr).toBe(
      `Class 99 not found. See: template-hub class list --server ${url}\n`,
    );
  });
});

describe('template-hub class with a roster', () => {
  const create =
    'class create Go --cluster classroom --source 9000 --node room1 --no-teacher-machine --roster students.csv'.split(
      ' ',
    );
  const writeRoster = (contents: string | Buffer) =>
    writeFileSync(join(session.folder, 'students.csv'), contents);

  it('reports each invalid line', async () => {
    writeRoster('Name,Login\nanna, ben, cleo\nDora\nEmil,emil\n');
    expect(await hub(...create)).toMatchObject({
      code: 1,
      stderr: expect.stringMatching(/^Line 2: .*\nLine 4: .*\n$/),
    });
  });

  it('asks for the name columns of a workbook', async () => {
    writeRoster(
      buildWorkbook({
        Go: toRows([
          ['Nro', 'Nimi'],
          [1, 'Aino'],
        ]),
      }),
    );
    expect(await hub(...create)).toMatchObject({ code: 1, stderr: expect.stringMatching(/"Nro"[^]*"Nimi"/) });
    expect((await hub(...create, '--dry-run', '--name-columns', 'Nimi')).stdout).toContain('student Go-Aino');
  });

  it('asks for the encoding of a file in a legacy code page', async () => {
    writeRoster(encode('Name\nMichał Zając', 'windows-1250'));
    expect(await hub(...create)).toMatchObject({
      code: 2,
      stderr: expect.stringMatching(
        /--encoding windows-1252 +Micha³ Zaj¹c\n +--encoding windows-1250 +Michał Zając/,
      ),
    });
    const { stdout } = await hub(...create, '--dry-run', '--encoding', 'windows-1250');
    expect(stdout).toContain('student Go-Michal-Zajac');
    expect(await hub(...create, '--encoding', 'polish')).toMatchObject({ code: 2 });
  });

  it('previews a class without creating it', async () => {
    writeRoster('Anna\nBen\n');
    expect((await hub(...create, '--dry-run', '--vmids', '20000-20020')).stdout).toContain('student Go-Ben');
    expect(await runJson('class', 'list')).toHaveLength(1);
  });

  it('deploys, starts and exports a class by name', async () => {
    await runJson(...create);
    await runJson('class', 'deploy', 'Go');
    expect(await runJson('class', 'start', 'Go')).toMatchObject([{ outcome: 'DONE' }, { outcome: 'DONE' }]);
    await runJson('class', 'stop', 'Go', '2');
    expect((await hub('class', 'export', 'Go')).stdout).toMatch(
      /^Number,.*\n1,Anna,,Go-Anna,\d+,room1,running,.*console=kvm.*\n2,Ben,.*,stopped,/,
    );
  });

  it('edits the class and its roster', async () => {
    await runJson('class', 'edit-student', 'Go', '1', '--name', 'Anne');
    await runJson('class', 'remove-students', 'Go', '2', '--yes');
    expect(await runJson('class', 'edit', 'Go', '--name', 'Golang')).toMatchObject({
      name: 'Golang',
      state: 'READY',
      machines: [{ assignedTo: 'Anne', power: 'RUNNING' }],
    });
  });

  it('rejects an ambiguous class name', async () => {
    await runJson(...create.with(2, 'Golang'));
    expect((await hub('class', 'delete', 'Golang', '--yes')).code).toBe(2);
    expect(await runJson('class', 'delete', '2', '--yes')).toMatchObject({ class: { state: 'DELETED' } });
    expect(await runJson('class', 'show', 'Golang')).toMatchObject({ databaseId: 3 });
  });
});

describe('template-hub replicate cancel and retry', () => {
  it('retrying a cancelled run completes the replication', async () => {
    const runs = z.array(z.looseObject({ databaseId: z.int() }));
    const [run] = runs.parse(await runJson('replicate', 'run', '--vmid', '9001', '--no-wait'));
    const runId = String(run?.databaseId);
    expect(await runJson('replicate', 'cancel', runId)).toMatchObject([{ databaseId: run?.databaseId }]);
    await expect
      .poll(() => runJson('replicate', 'status', runId))
      .toMatchObject({
        status: 'FINISHED',
        outcome: 'CANCELLED',
      });
    const { code, stdout, stderr } = await hub('replicate', 'retry', runId);
    expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
    expect(stdout).toMatch(/^done +100% {2}databases-replica/m);
    expect((await hub('replicate', 'plan', '--vmid', '9001')).stdout).toMatch(
      /^classroom: 1 pending\n– Copy missing \((\S+, ){2}\S+\)\n {2}networks /,
    );
  });
});

async function readStudents() {
  const schema = z.object({
    machines: z.array(
      z.looseObject({ role: z.string(), number: z.int().nullable(), vmid: z.int().nullable() }),
    ),
  });
  const { machines } = schema.parse(await runJson('class', 'show', '1'));
  return machines
    .filter((machine) => machine.role === 'STUDENT')
    .sort((a, b) => (a.number ?? 0) - (b.number ?? 0));
}
