import type { Link } from '../../../features/links/index.ts';
import { defineInput, inputArgument } from '../inputs.ts';
import { definePayload, exposeResult, requireService, defineMutation } from '../payloads.ts';
import { LinkRef } from './types.ts';

const mutations = [
  {
    name: 'pauseLink',
    payload: 'PauseLinkPayload',
    paused: true,
    description:
      'Pauses a link, so that later runs plan no transfers over it. Those in `transfers` continue unless their run is cancelled. The pause persists across restarts.',
  },
  {
    name: 'resumeLink',
    payload: 'ResumeLinkPayload',
    paused: false,
    description:
      'Resumes a link from the next run onwards. Fails if the link is paused in the clusters file.',
  },
] as const;

for (const { name, payload, paused, description } of mutations) {
  const input = defineInput(name, (t) => ({
    fromClusterId: t.string({ required: true, description: 'ID of the source cluster.' }),
    toClusterId: t.string({ required: true, description: 'ID of the target cluster.' }),
  }));
  defineMutation(name, {
    authScopes: { admin: true },
    type: definePayload<Link>(payload, { fields: exposeResult('link', LinkRef, 'The link. Null on error.') }),
    args: inputArgument(input, 'The source and target cluster of the link.'),
    description,
    run: ({ input: { fromClusterId: from, toClusterId: to } }, context) =>
      requireService(context, 'links').setPaused({ from, to }, paused),
  });
}
