import { userErrorFields } from '../../actions/action.tsx';
import { runFields } from '../../live/fragments.ts';
import { graphql, type FragmentOf, type ResultOf } from '../../live/graphql.ts';

export const classDocument = graphql(
  `
    query Class($number: Int!) {
      class(databaseId: $number) {
        id
        databaseId
        name
        description
        teacher
        state
        pool
        tags
        nodes
        sourceVmid
        vmidFirst
        vmidLast
        cluster {
          clusterId
          name
        }
        baseTemplates {
          id
          vmid
          name
          node
        }
        teacherMachine {
          name
          vmid
          node
          state
          assignedTo
        }
        students {
          id
          number
          name
          vmid
          node
          state
          assignedTo
        }
        incompleteGuests {
          vmid
          name
          node
          message
        }
        pendingRemovals {
          vmid
          name
          node
          reason
        }
        runs {
          ...RunRow
        }
      }
    }
  `,
  [runFields],
);

export type ClassView = NonNullable<ResultOf<typeof classDocument>['class']>;

export const classPlanFields = graphql(`
  fragment ClassPlan on ClassPlan {
    create {
      role
      name
      node
      bytes
    }
    remove {
      vmid
      name
      node
    }
    keep {
      vmid
      name
      node
      message
    }
    rollBack {
      vmid
      name
      node
    }
    warnings
  }
`);

export type ClassPlan = FragmentOf<typeof classPlanFields>;

const fragments = [classPlanFields, userErrorFields] as const;

export const deployDocument = graphql(
  `
    mutation Deploy($input: DeployClassInput!) {
      result: deployClass(input: $input) {
        plan {
          ...ClassPlan
        }
        run {
          databaseId
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  fragments,
);

export const addDocument = graphql(
  `
    mutation AddStudents($input: AddStudentsInput!) {
      result: addStudents(input: $input) {
        plan {
          ...ClassPlan
        }
        run {
          databaseId
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  fragments,
);

export const resetDocument = graphql(
  `
    mutation ResetStudents($input: ResetStudentInput!) {
      result: resetStudent(input: $input) {
        plan {
          ...ClassPlan
        }
        run {
          databaseId
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  fragments,
);

export const deleteDocument = graphql(
  `
    mutation DeleteClass($input: DeleteClassInput!) {
      result: deleteClass(input: $input) {
        plan {
          ...ClassPlan
        }
        run {
          databaseId
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  fragments,
);

export const createClassDocument = graphql(
  `
    mutation CreateClass($input: CreateClassInput!) {
      createClass(input: $input) {
        class {
          databaseId
        }
        plan {
          ...ClassPlan
        }
        userErrors {
          ...UserErrors
        }
      }
    }
  `,
  [classPlanFields, userErrorFields],
);
