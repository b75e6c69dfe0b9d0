import { gunzipSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { z } from 'zod';
import { Lab, createCluster } from './support.ts';

const toHeaders = (headers: readonly (readonly [string, string])[]) =>
  Object.fromEntries(headers.filter(([name]) => name.startsWith('Content-')));

async function fork(lab: Lab, body: Record<string, string>): Promise<string> {
  const { data } = await lab.call('POST', '/nodes/pve1/qemu/9000/clone', { body });
  const upid = z.string().parse(data);
  await lab.control({ do: 'wait-task', upid });
  return upid;
}

describe('the task log download endpoint', () => {
  test('returns plain text with a file name that identifies the task', async () => {
    const lab = new Lab();
    const upid = await fork(lab, { newid: '101', full: '1' });
    await lab.control({ do: 'wait-task', upid });
    const short = await lab.run('POST', '/nodes/pve1/qemu/101/template');
    const tasks = z
      .array(z.object({ upid: z.string(), type: z.string(), starttime: z.number() }))
      .parse((await lab.call('GET', '/nodes/pve1/tasks?typefilter=qmtemplate')).data);
    const [task] = tasks;
    const { raw } = await lab.call('GET', `/nodes/pve1/tasks/${task?.upid}/log?download=1`);
    expect(raw.body).toBe(`${short.log.join('\n')}\n`);
    const started = new Date((task?.starttime ?? 0) * 1000).toISOString().slice(0, 19);
    expect(toHeaders(raw.headers)).toEqual({
      'Content-Type': 'text/plain',
      'Content-Disposition': `attachment; filename="task-pve1-qmtemplate-${started}Z.log"`,
      'Content-Length': String(raw.body.length),
    });
  });

  test('compresses a long log', async () => {
    const lab = new Lab();
    const upid = await fork(lab, { newid: '101', full: '1' });
    const { raw } = await lab.call('GET', `/nodes/pve1/tasks/${upid}/log?download=1`);
    expect(toHeaders(raw.headers)).toMatchObject({ 'Content-Encoding': 'gzip' });
    expect(gunzipSync(raw.encoded ?? '').toString()).toBe(raw.body);
    expect(raw.body).toMatch(/^create full clone[^]*TASK OK\n$/);
  });

  test('rejects paging parameters and unknown tasks', async () => {
    const lab = new Lab();
    const upid = await fork(lab, { newid: '101' });
    const { reason } = await lab.call('GET', `/nodes/pve1/tasks/${upid}/log?download=1&limit=5`);
    expect(reason).toBe("'download' cannot be used together with 'start' or 'limit' parameters");
    const unknownUpid = 'UPID:pve1:00000001:00000001:6B03594A:qmclone:9000:root@pam:';
    expect((await lab.call('GET', `/nodes/pve1/tasks/${unknownUpid}/log?download=1`)).reason).toBe(
      `Could not open file '/var/log/pve/tasks/A/${unknownUpid}' - No such file or directory`,
    );
  });
});

describe('a request for the log of an unknown task', () => {
  const line = { n: 1, t: 'unable to open file - No such file or directory' };

  test.each([
    ['8.4.21', line],
    ['9.2.11', [line]],
  ])('returns a single error line in the format of Proxmox VE %s', async (version, expected) => {
    const unknownUpid = 'UPID:pve1:00000001:00000001:6B03594A:qmclone:9000:root@pam:';
    const lab = new Lab(createCluster({ version }));
    const { raw } = await lab.call('GET', `/nodes/pve1/tasks/${unknownUpid}/log`);
    expect(JSON.parse(raw.body)).toEqual({ data: expected, total: 1 });
  });
});

describe('the task list API', () => {
  const rows = z.array(z.object({ type: z.string(), user: z.string(), tokenid: z.string().optional() }));

  test('returns only the tasks that match the requested filters', async () => {
    const lab = new Lab();
    await fork(lab, { newid: '101' });
    await lab.run('POST', '/nodes/pve1/qemu/9000/status/start');
    const request = async (query: string) => {
      const { raw } = await lab.call('GET', `/nodes/pve1/tasks?${query}`);
      const { data, total } = z
        .object({ data: rows, total: z.number().optional() })
        .parse(JSON.parse(raw.body));
      return [data.map(({ type }) => type), total];
    };
    expect(await request('errors=1&statusfilter=ok')).toEqual([['qmstart'], 1]);
    expect(await request('statusfilter=ERROR')).toEqual([['qmstart'], 1]);
    expect(await request('userfilter=ROOT&limit=0')).toEqual([[], 2]);
  });

  test('shows the full token ID as the user while a task is running', async () => {
    const lab = new Lab();
    await lab.call('POST', '/nodes/pve1/qemu/9000/clone', { body: { newid: '101', full: '1' } });
    const request = async (source: string) =>
      rows.parse((await lab.call('GET', `/nodes/pve1/tasks?source=${source}`)).data);
    expect(await request('active')).toEqual([{ type: 'qmclone', user: 'root@pam!full' }]);
    await lab.control({ do: 'wait-all-tasks' });
    expect(await request('archive')).toEqual([{ type: 'qmclone', user: 'root@pam', tokenid: 'full' }]);
  });

  test('returns "no such task" if an unprivileged user tries to stop an unknown task', async () => {
    const lab = new Lab();
    const headers = await lab.login('low@pve', 'low-secret');
    const unknownUpid = 'UPID:pve1:00000001:00000001:6B03594A:qmclone:9000:root@pam:';
    const { errors } = await lab.call('DELETE', `/nodes/pve1/tasks/${unknownUpid}`, { headers });
    expect(errors).toEqual({ upid: 'no such task' });
  });
});
