/** Worker process that executes shapes for `campaign.ts`. */
import { executeShape } from './run.ts';
import type { Shape } from './shape.ts';

process.on('message', ({ shape }: { shape: Shape }) => {
  void executeShape(shape).then((report) => process.send?.(report));
});
