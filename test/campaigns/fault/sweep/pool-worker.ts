/** Worker process that executes cases for `campaign.ts`. */
import { executeCase, type Case } from './cases.ts';

process.on('message', (item: Case) => {
  void executeCase(item)
    .catch((error: unknown) => ({ findings: {}, remedies: [], error: String(error) }))
    .then((report) => process.send?.(report));
});
