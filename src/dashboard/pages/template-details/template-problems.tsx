import { selectTemplateProblems } from '../../../domain/template-problems.ts';
import { QueryResult } from '../../components/query-result.tsx';
import { graphql } from '../../live/graphql.ts';
import { useQuery } from '../../live/queries.ts';
import { problemFields, problemKinds, ProblemsCard } from '../problems/problems.tsx';

const problemsDocument = graphql(
  `
    query TemplateProblems($clusterId: String!, $vmid: Int!) {
      template(clusterId: $clusterId, vmid: $vmid) {
        clusterId
        vmid
        state
        isClassTemplate
        replicas {
          clusterId
          vmid
          state
          isClassTemplate
        }
      }
      problems(clusterId: $clusterId) {
        ...ProblemRow
        vmids
      }
    }
  `,
  [problemFields],
);

/** Shows the overview's cards for the problems of a template and of its copies. */
export function TemplateProblems({ clusterId, vmid }: { clusterId: string; vmid: number }) {
  const result = useQuery(problemsDocument, { clusterId, vmid }, { kinds: problemKinds });
  return (
    <QueryResult result={result}>
      {({ template, problems }) =>
        template && <ProblemsCard problems={selectTemplateProblems(problems, template)} />
      }
    </QueryResult>
  );
}
