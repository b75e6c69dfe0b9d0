import type { Problem } from '../../../domain/problem.ts';
import { defineInput, inputArgument } from '../inputs.ts';
import { defineMutation, definePayload, exposeResult, MutationError, requireService } from '../payloads.ts';
import { ProblemRef } from './types.ts';

const fields = exposeResult<Problem, Problem>('problem', ProblemRef, 'The problem. Null on error.');
const key = { required: true, description: 'The `key` of an open problem.' } as const;

const AcknowledgeInput = defineInput('acknowledgeProblem', (t) => ({
  key: t.string(key),
  until: t.field({
    type: 'DateTime',
    description: 'When the acknowledgement expires, even if the problem clears and returns before then.',
  }),
}));
const UnacknowledgeInput = defineInput('unacknowledgeProblem', (t) => ({ key: t.string(key) }));

defineMutation('acknowledgeProblem', {
  type: definePayload<Problem>('AcknowledgeProblemPayload', { fields }),
  args: inputArgument(AcknowledgeInput, 'The problem to acknowledge.'),
  description:
    'Acknowledges a problem. It stays listed, but does not affect the overall state and is not announced until it becomes more severe or affects another node. Without `until`, the acknowledgement also ends two hours after the problem clears, or at once if a cluster or node was unavailable, or a cluster was paused.',
  run: async ({ input }, context) => {
    if (input.until && input.until.getTime() <= context.clock.now())
      throw new MutationError('INVALID_INPUT', 'The expiry time must be in the future.', ['input', 'until']);
    return requireService(context, 'problems').acknowledge(input.key, input.until ?? null);
  },
});

defineMutation('unacknowledgeProblem', {
  type: definePayload<Problem>('UnacknowledgeProblemPayload', { fields }),
  args: inputArgument(UnacknowledgeInput, 'The acknowledged problem.'),
  description: 'Withdraws the acknowledgement of a problem, so that it affects the overall state again.',
  run: ({ input }, context) => requireService(context, 'problems').unacknowledge(input.key),
});
