import { listProblems, problemModels, type Problem } from '../../../features/status/index.ts';
import { alsoReads } from '../../sql/table-dependencies.ts';
import { builder } from '../builder.ts';
import { requireCluster } from '../clusters/arguments.ts';

const ProblemKind = builder.enumType('ProblemKind', {
  description: 'Category of a problem.',
  values: {
    UNAVAILABLE: { description: 'A cluster or node is unreachable, has no quorum or has not been scanned.' },
    FAILED: { description: 'A copy or run failed.' },
    BLOCKED: { description: 'A copy, removal or tag update is required but not possible.' },
    DAMAGED: { description: 'A template has lost a disk.' },
    DRIFTED: { description: 'An original has changed since it was copied.' },
    MODIFIED: { description: 'A copy was edited by hand.' },
    UNVERIFIED: { description: 'The origin of a template is not proven or not trusted.' },
    DUPLICATED: { description: 'A node has several replicas of one original.' },
    CONFLICT: { description: "Originals conflict with each other or with their family's rules." },
    ORPHANED: { description: 'A build has replicas but no original.' },
    DEGRADED: { description: 'A class is incomplete, or a plan has a warning, such as a missing bridge.' },
    PENDING_APPROVAL: { description: "A removal requires an administrator's approval." },
    PENDING: { description: 'A copy or removal is expected to finish without intervention.' },
  } as const,
});

const ProblemSeverity = builder.enumType('ProblemSeverity', {
  description: 'Urgency of a problem.',
  values: {
    ERROR: { description: 'An operation has failed or data was lost.' },
    WARNING: { description: 'An administrator should review the problem.' },
    INFO: { description: 'No action is required.' },
  } as const,
});

const ProblemRef = builder.objectRef<Problem>('Problem').implement({
  description: 'A difference between the actual and the desired state.',
  fields: (t) => ({
    kind: t.expose('kind', { type: ProblemKind, description: 'Category of the problem.' }),
    code: t.exposeString('code', { description: 'Machine-readable cause, such as NO_SPACE.' }),
    severity: t.expose('severity', { type: ProblemSeverity, description: 'Urgency of the problem.' }),
    subject: t.exposeString('subject', {
      description: 'Affected area, such as `replicas`, `link` or `family debian`.',
    }),
    clusterId: t.exposeString('clusterId', {
      nullable: true,
      description:
        'ID of the affected cluster, or the source cluster of a link. Null for problems of a family.',
    }),
    node: t.exposeString('node', { nullable: true, description: 'Name of the affected node.' }),
    vmid: t.exposeInt('vmid', {
      nullable: true,
      description: 'VMID of the affected guest, or of the original if a copy is missing.',
    }),
    message: t.exposeString('message', { description: 'Human-readable explanation.' }),
    remedy: t.exposeString('remedy', {
      nullable: true,
      description: 'A command that resolves the problem or shows its details.',
    }),
  }),
});

builder.queryField('problems', (t) =>
  t.field({
    type: [ProblemRef],
    args: { clusterId: t.arg.string({ description: 'Omits the problems of other clusters.' }) },
    extensions: alsoReads(...problemModels),
    description:
      'Everything that is blocked, drifted, unverified, duplicated or pending as of the last scan and run, most severe first.',
    resolve: async (_parent, args, { prisma, store }) => {
      await requireCluster(prisma, args);
      return listProblems(store, args.clusterId ?? undefined);
    },
  }),
);
