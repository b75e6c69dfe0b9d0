import { maskRequestError, useErrorMasking } from '../../graphql/execution/error-masking.ts';
import { useTimeLimits } from '../../graphql/execution/time-limits.ts';
import { createGraphqlYoga, type Yoga } from '../../graphql/execution/yoga.ts';
import { createSchema } from '../../graphql/schema/index.ts';
import type { RateLimiter } from '../limits.ts';
import type { HubServerOptions } from '../options.ts';
import { useMutationLimit } from './mutation-limit.ts';
import { useJsonOnly, useNoErrorBehavior, useWellFormedParams } from './request-validation.ts';

/** Creates the server's Yoga instance, with the protections that the CLI's in-process API does not need. */
export function createServerYoga(
  { settings, logger, clock }: HubServerOptions,
  mutations: RateLimiter,
): Yoga {
  const { introspection = true } = settings;
  return createGraphqlYoga({
    schema: createSchema(),
    introspection,
    plugins: [
      useJsonOnly(),
      useWellFormedParams(),
      useNoErrorBehavior(),
      useMutationLimit(mutations),
      useTimeLimits(clock),
      useErrorMasking(logger, { names: introspection }),
    ],
    maskedErrors: {
      maskError: (error, _message, _isDev, context) => maskRequestError(error, logger, context),
    },
  });
}
