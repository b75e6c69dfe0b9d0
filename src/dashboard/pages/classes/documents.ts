import { runFields } from '../../live/fragments.ts';
import { graphql, type FragmentOf, type ResultOf } from '../../live/graphql.ts';

const machineFields = graphql(`
  fragment Machine on ClassMachine {
    id
    role
    number
    name
    vmid
    node
    state
    assignedTo
    proxmoxUser
    revision
    otherImage
  }
`);

export type Machine = FragmentOf<typeof machineFields>;

export const classDocument = graphql(
  `
    query Class($id: ID!) {
      class(id: $id) {
        id
        databaseId
        name
        description
        teacher
        state
        deletedAt
        pool
        tags
        nodes
        sourceVmid
        sourceName
        owner
        ownerId
        canManage
        start
        allowFullClones
        teacherAccess
        dhcp
        revision
        hasTeacherMachine
        image
        imageWarning
        imageChoices {
          baseVmid
          name
        }
        failures {
          code
          message
          remedy
          guests
          runId
        }
        vmidFirst
        vmidLast
        cluster {
          clusterId
          name
        }
        baseTemplates {
          id
          clusterId
          vmid
          name
          node
          state
          integrity
          isBaseCopy
          classRevision
          placements {
            node
            nodeState
            status
            integrity
            cloneable
            required
            isOriginal
            vmid
            reasonCode
            reason
          }
        }
        teacherMachine {
          ...Machine
        }
        students {
          ...Machine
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
  [machineFields, runFields],
);

export type ClassView = NonNullable<ResultOf<typeof classDocument>['class']>;

export const classPlanFields = graphql(`
  fragment ClassPlan on ClassPlan {
    image
    create {
      role
      number
      name
      node
      bytes
    }
    remove {
      role
      vmid
      name
      node
    }
    keep {
      role
      vmid
      name
      node
      reason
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

const classRunFields = graphql(
  `
    fragment ClassRunFields on ClassRunPayload {
      digest
      class {
        name
        revision
        students {
          role
          number
          assignedTo
        }
      }
      plan {
        ...ClassPlan
      }
    }
  `,
  [classPlanFields],
);

/** The class as it was in the same answer as a plan and its digest. */
export type PlannedClass = NonNullable<FragmentOf<typeof classRunFields>['class']>;

export const deployDocument = graphql(
  `
    mutation Deploy($input: DeployClassInput!) {
      payload: deployClass(input: $input) {
        ...ClassRunFields
      }
    }
  `,
  [classRunFields],
);

export const publishDocument = graphql(
  `
    mutation Publish($input: PublishClassInput!) {
      payload: publishClass(input: $input) {
        ...ClassRunFields
      }
    }
  `,
  [classRunFields],
);

export const addDocument = graphql(
  `
    mutation AddStudents($input: AddStudentsInput!) {
      payload: addStudents(input: $input) {
        ...ClassRunFields
      }
    }
  `,
  [classRunFields],
);

export const resetDocument = graphql(
  `
    mutation ResetStudents($input: ResetStudentsInput!) {
      payload: resetStudents(input: $input) {
        ...ClassRunFields
      }
    }
  `,
  [classRunFields],
);

export const deleteDocument = graphql(
  `
    mutation DeleteClass($input: DeleteClassInput!) {
      payload: deleteClass(input: $input) {
        ...ClassRunFields
      }
    }
  `,
  [classRunFields],
);

export const createClassDocument = graphql(
  `
    mutation CreateClass($input: CreateClassInput!) {
      payload: createClass(input: $input) {
        class {
          databaseId
        }
        plan {
          ...ClassPlan
        }
      }
    }
  `,
  [classPlanFields],
);

export const removeDocument = graphql(
  `
    mutation RemoveStudents($input: RemoveStudentsInput!) {
      payload: removeStudents(input: $input) {
        ...ClassRunFields
      }
    }
  `,
  [classRunFields],
);

export const registerDocument = graphql(
  `
    mutation RegisterBase($input: RegisterClassTemplateInput!) {
      payload: registerClassTemplate(input: $input) {
        digest
        registration {
          vmid
          name
          node
        }
        plan {
          ...ClassPlan
        }
      }
    }
  `,
  [classPlanFields],
);

export const updateClassDocument = graphql(`
  mutation UpdateClass($input: UpdateClassInput!) {
    payload: updateClass(input: $input) {
      __typename
    }
  }
`);

export const updateStudentDocument = graphql(`
  mutation UpdateStudent($input: UpdateStudentInput!) {
    payload: updateStudent(input: $input) {
      __typename
    }
  }
`);

export const powerDocument = graphql(
  `
    mutation SetPower($input: SetClassPowerInput!) {
      payload: setClassPower(input: $input) {
        results {
          outcome
          message
          machine {
            ...Machine
          }
        }
      }
    }
  `,
  [machineFields],
);

export const statusDocument = graphql(`
  query ClassStatus($id: ID!) {
    class(id: $id) {
      state
      imageWarning
      machines {
        id
        node: currentNode
        power
        powerReason
        ipAddress
        ipAddressReason
        ipAddressRemedy
        consoleUrl
      }
    }
  }
`);

export type MachineStatus = NonNullable<ResultOf<typeof statusDocument>['class']>['machines'][number];

export const csvDocument = graphql(`
  query ClassCsv($id: ID!) {
    class(id: $id) {
      csv
    }
  }
`);
