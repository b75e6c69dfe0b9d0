/** Worker process that executes years for `campaign.ts`. */
import { executeYear, type YearRun } from './run.ts';

process.on('message', (run: YearRun) => {
  const print = (line: string) => {
    if (run.isVerbose) process.stdout.write(`${line}\n`);
  };
  void executeYear(run, print).then((report) => process.send?.(report));
});
