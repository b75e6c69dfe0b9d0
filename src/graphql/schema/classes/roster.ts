import { previewRoster, type Roster } from '../../../features/classes/index.ts';
import { expensiveFieldCost } from '../../execution/limits.ts';
import { builder } from '../builder.ts';
import { dropNulls, type InputFields } from '../inputs.ts';

const RosterOptionsInput = builder.inputType('RosterOptionsInput', {
  description: 'How to read a roster. Specify a column by its heading or by its number, starting at 1.',
  fields: (t) => ({
    nameColumns: t.stringList({ description: 'Columns that are joined to a name. Detected by default.' }),
    userColumn: t.string({ description: 'Column of the Proxmox users, or `none`. Detected by default.' }),
    realm: t.string({ description: 'Proxmox realm to append to logins and email addresses.' }),
    dropDomain: t.boolean({ description: 'Whether `realm` replaces the domain of an email address.' }),
    hasHeader: t.boolean({ description: 'Whether the roster has a heading row. Detected by default.' }),
  }),
});

export function rosterFields(t: InputFields) {
  return {
    roster: t.string({
      description:
        'CSV text with one student per line: a name and optionally a Proxmox user (`name@realm`), who is given access to the VM. Each invalid line is reported as a user error, and nothing is created. See `rosterPreview`.',
    }),
    rosterOptions: t.field({ type: RosterOptionsInput, description: 'How to read the roster.' }),
  };
}

const RosterEntryRef = builder.objectRef<Roster['students'][number]>('RosterEntry').implement({
  description: 'A student on a roster.',
  fields: (t) => ({
    name: t.exposeString('assignedTo', { description: 'Name of the student.' }),
    proxmoxUser: t.exposeString('proxmoxUser', { nullable: true, description: 'Proxmox user ID.' }),
  }),
});

export const RosterRef = builder.objectRef<Roster>('Roster').implement({
  description: 'How a roster is read. Column numbers start at 1.',
  fields: (t) => ({
    hasHeader: t.exposeBoolean('hasHeader', { description: 'Whether the roster has a heading row.' }),
    columns: t.exposeStringList('columns', { description: 'The heading or a placeholder for each column.' }),
    nameColumns: t.exposeIntList('nameColumns', {
      description: 'Columns that are joined to a name. Empty if the caller must choose them.',
    }),
    userColumn: t.exposeInt('userColumn', { nullable: true, description: 'Column of the Proxmox users.' }),
    students: t.expose('students', { type: [RosterEntryRef], description: 'The students, in order.' }),
    warnings: t.exposeStringList('warnings', {
      description: 'Skipped lines, a first line that may be a heading, and ignored login columns.',
    }),
    issues: t.exposeStringList('issues', { description: 'Problems that make the roster invalid.' }),
  }),
});

interface RosterInput {
  readonly roster?: string | null;
  readonly rosterOptions?: typeof RosterOptionsInput.$inferInput | null;
}

/** Returns the roster options for the class service, and the roster for the payload. */
export function readRosterInput({ roster, rosterOptions: options }: RosterInput) {
  const rosterOptions = dropNulls({ ...options });
  return { rosterOptions, roster: roster ? previewRoster(roster, rosterOptions) : null };
}

builder.queryField('rosterPreview', (t) =>
  t.field({
    type: RosterRef,
    description:
      'Shows how `createClass` and `addStudents` read a roster. Only those mutations check that its Proxmox users exist.',
    args: {
      roster: t.arg.string({ required: true, description: 'CSV text with one student per line.' }),
      rosterOptions: t.arg({ type: RosterOptionsInput, description: 'How to read the roster.' }),
    },
    complexity: expensiveFieldCost,
    resolve: (_parent, { roster, rosterOptions }) => previewRoster(roster, dropNulls({ ...rosterOptions })),
  }),
);
