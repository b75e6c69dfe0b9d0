// Prints the CPU time in milliseconds that got needs to fetch and hash a scan's three lists over an open connection,
// from the first simulated cluster in the given clusters file. It has its own process to exclude the simulator's time.
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import got from 'got';

const [{ host, user, password }] = JSON.parse(readFileSync(process.argv[2], 'utf8'));
const client = got.extend({ prefixUrl: `https://${host}/api2/json`, https: { rejectUnauthorized: false } });
const { data } = await client.post('access/ticket', { form: { username: user, password } }).json();
const headers = { cookie: `PVEAuthCookie=${data.ticket}` };

// The same numbers of scans as the server makes to warm up and to be measured.
await measure(20);
process.stdout.write(String(await measure(20)));

async function measure(scans) {
  const before = process.cpuUsage();
  for (let scan = 0; scan < scans; scan += 1)
    for (const path of ['cluster/status', 'cluster/resources', 'version'])
      hash('sha256', await client(path, { headers, responseType: 'buffer', resolveBodyOnly: true }));
  const used = process.cpuUsage(before);
  return (used.user + used.system) / 1000 / scans;
}
