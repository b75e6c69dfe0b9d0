/** Worker process that executes runs for `campaign.ts`. */
import { executeRun, type EverydayRun } from './run.ts';

process.on('message', (run: EverydayRun) => {
  void executeRun(run).then((report) => process.send?.(report));
});
