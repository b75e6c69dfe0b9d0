import { z } from 'zod';
import type { Lab } from './lab.ts';

/** Returns a view of a lab that sends each query once, for several checks of the same moment. */
export function readOnce(lab: Lab): Lab {
  const answers = new Map<string, unknown>();
  return {
    ...lab,
    query: async (source, shape) => {
      if (!answers.has(source)) answers.set(source, await lab.query(source, z.unknown()));
      return shape.parse(answers.get(source));
    },
  };
}
