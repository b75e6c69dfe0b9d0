import type { Check } from '../../features/doctor/check.ts';
import { builder } from '../builder.ts';
import { addClusterInput } from './pause-cluster.ts';
import { answerMutation, requireDoctor, UserError, type Answer } from './user-error.ts';

const FindingLevel = builder.enumType('FindingLevel', {
  description: 'How much a finding matters.',
  values: {
    OK: { description: 'It is as it should be.' },
    WARNING: { description: 'It works, but deserves a look.' },
    FAILURE: { description: 'Something does not work.' },
  } as const,
});

const levels = { ok: 'OK', warn: 'WARNING', fail: 'FAILURE' } as const;

const ClusterFinding = builder.objectRef<Check>('ClusterFinding').implement({
  description: 'What one look at a cluster came to.',
  fields: (t) => ({
    level: t.field({
      type: FindingLevel,
      description: 'How much it matters.',
      resolve: ({ level }) => levels[level],
    }),
    subject: t.exposeString('subject', {
      description: 'What was looked at, a word: `connection`, `rights`, `storages`…',
    }),
    message: t.exposeString('message', { description: 'What was found, in words.' }),
    commands: t.stringList({
      description:
        'Commands that put it right: `pveum …` on a node of the cluster, `hub …` where this server runs.',
      resolve: ({ commands }) => [...(commands ?? [])],
    }),
  }),
});

const Payload = builder.objectRef<Answer<readonly Check[]>>('ExamineClusterPayload').implement({
  description: 'What was found of the cluster.',
  fields: (t) => ({
    findings: t.field({
      type: [ClusterFinding],
      description: 'One of each look at least; empty when there are errors.',
      resolve: ({ result }) => [...(result ?? [])],
    }),
    userErrors: t.field({
      type: [UserError],
      description: 'What the caller can mend; empty when it was done.',
      resolve: ({ userErrors }) => [...userErrors],
    }),
  }),
});

const Input = addClusterInput('ExamineClusterInput', 'Which cluster is to be examined.');

builder.mutationField('examineCluster', (t) =>
  t.field({
    type: Payload,
    args: { input: t.arg({ type: Input, required: true, description: 'Which cluster.' }) },
    description:
      'Looks at a cluster from all sides, as `hub doctor` does: what keeps replication from working, and the commands that put it right. It changes nothing. A cluster that does not answer is a finding.',
    resolve: (_parent, { input }, context) =>
      answerMutation(() => requireDoctor(context).examine(input.clusterId)),
  }),
);
