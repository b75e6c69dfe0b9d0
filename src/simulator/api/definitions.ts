/** The parts from which endpoints outside the bundled API schema are defined. */

export const text = { in: 'body', type: 'string', optional: true } as const;
export const flag = { in: 'body', type: 'boolean', optional: true } as const;
export const requiredText = { in: 'body', type: 'string' } as const;
export const node = { in: 'path', type: 'string', format: 'pve-node' } as const;
export const unsigned = { in: 'body', type: 'integer', optional: true, minimum: 0 } as const;
export const proxied = { proxiedToNodeParam: true };

export function needs(path: string, privilege: string): object {
  return { check: ['perm', path, [privilege]] };
}

export function vmid(location: 'path' | 'body'): object {
  return {
    in: location,
    type: 'integer',
    minimum: 100,
    maximum: 999_999_999,
    format: 'pve-vmid',
    was: { '7.4': { minimum: 1, maximum: null } },
  };
}

const versions = ['7.4', '8.4', '9.1', '9.2'];

/** Builds an endpoint definition. By default, all endpoints except GET endpoints run as root. */
export function define(id: string, permissions: object, parameters: object = {}, flags: object = {}): object {
  const [method, path] = id.split(' ');
  const defaults = { runsAsRoot: method !== 'GET', proxiedToNodeParam: false, allowToken: true };
  return { id, method, path, availability: versions, permissions, parameters, ...defaults, ...flags };
}
