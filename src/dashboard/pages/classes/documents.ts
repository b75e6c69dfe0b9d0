import { userErrorFields } from '../../actions/action.tsx';
import { runFields } from '../../live/fragments.ts';
import { graphql, type FragmentOf, type ResultOf } from '../../live/graphql.ts';

/** All that the page of a class shows. */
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
        halfMade {
          vmid
          name
          node
          message
        }
        leaving {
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

/** A class with all that its page shows. */
export type ClassView = NonNullable<ResultOf<typeof classDocument>['class']>;

/** What is shown of a plan for a class. */
export const classPlanFields = graphql(`
  fragment ClassPlan on ClassPlan {
    make {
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
    takeBack {
      vmid
      name
      node
    }
    warnings
  }
`);

/** What would be made, would go and would stay. */
export type ClassPlan = FragmentOf<typeof classPlanFields>;

const fragments = [classPlanFields, userErrorFields] as const;

export const deployDocument = graphql(
  `
    mutation Deploy($input: DeployClassInput!) {
      answer: deployClass(input: $input) {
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
      answer: addStudents(input: $input) {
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
      answer: resetStudent(input: $input) {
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
      answer: deleteClass(input: $input) {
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
