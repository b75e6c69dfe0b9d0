/**
 * The program `template-hub`, except that it can change only the guests of one VMID range.
 * Usage: `confined-server.ts <first VMID> <last VMID> serve ...`
 */
import { createProcessContext } from '../../../src/cli/context.ts';
import { runCli } from '../../../src/cli/program.ts';
import { createProxmoxClient } from '../../../src/proxmox/client.ts';
import { confineClient } from './confinement.ts';

// The server must end even if the test is killed, which closes its standard input.
process.stdin
  .on('end', () => process.exit(1))
  .resume()
  .unref();

const [first, last, ...args] = process.argv.slice(2);
const range = { first: Number(first), last: Number(last) };
process.exitCode = await runCli(args, {
  ...createProcessContext(),
  createClient: (options) => confineClient(createProxmoxClient(options), range),
});
