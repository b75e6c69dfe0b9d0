import { expect, it } from 'vitest';
import { findFieldErrors } from '../../../src/dashboard/actions/fields.tsx';

it('an error is shown on the form field that matches its path', () => {
  const all = [
    { field: ['input', 'policy', 'templates', 'include', 'vmids', '1'], message: 'no VMID' },
    { field: ['input', 'policy', 'templates', 'exclude', 'vmids', '0'], message: 'no VMID there' },
    { field: ['input', 'policy', 'pool'], message: 'no pool' },
    { field: ['name'], message: 'no name' },
    { field: null, message: 'no idea' },
  ];
  const find = (name: string) => findFieldErrors(all, name).map(({ message }) => message);
  expect(find('templates.include.vmids')).toEqual(['no VMID']);
  expect(find('pool')).toEqual(['no pool']);
  expect(find('name')).toEqual(['no name']);
  expect(find('poo')).toEqual([]);
});
