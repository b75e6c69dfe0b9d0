import type { Clock } from '../../src/lib/clock.ts';

/** Returns the control step that logs a conversion, for a test that imitates a rebuild by editing a template. */
export function logConversion(
  clock: Pick<Clock, 'now'>,
  { vmid, node, cluster }: { vmid: number; node: string; cluster?: string },
) {
  const startTime = Math.floor(clock.now() / 1000);
  const task = {
    node,
    type: 'qmtemplate',
    id: String(vmid),
    startTime,
    endTime: startTime,
    exitStatus: 'OK',
  };
  return { do: 'add-task', cluster, task } as const;
}
