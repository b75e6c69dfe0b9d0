/** Worker process that executes sequences for `campaign.ts`. */
import { executeSequence, type Sequence } from './sequence.ts';

process.on('message', (sequence: Sequence) => {
  void executeSequence(sequence).then((report) => process.send?.(report));
});
