import type { ClusterConfig } from '../../config/config.ts';
import type { Check } from './check.ts';

/** It is told so long before the end, milliseconds. */
const notice = 30 * 86_400_000;

/** Whether a cluster's certificate ends soon. @param end epoch milliseconds, as `now`; undefined where none was shown. */
export function judgeCertificate(
  { id, tls }: Pick<ClusterConfig, 'id' | 'tls'>,
  { end, now }: { end: number | undefined; now: number },
): Check[] {
  if (end === undefined) return [];
  const day = new Date(end).toISOString().slice(0, 10);
  if (end - now >= notice) return [{ level: 'ok', subject: 'certificate', message: `valid until ${day}` }];
  const verb = end > now ? 'ends' : 'ended';
  const message = `${verb} on ${day}: Proxmox VE renews its own in the last two weeks, any other you renew`;
  const commands = tls.mode === 'fingerprint' ? [`hub cluster pin ${id}   # once it is renewed`] : [];
  return [{ level: 'warn', subject: 'certificate', message, commands }];
}
