import type { Behaviour } from '../behaviour.ts';
import { parameterError } from '../errors.ts';
import { Parameters, type RawParameters, type RawValue } from './call.ts';
import { checkFormat } from './formats.ts';
import type { Endpoint, Parameter, Property } from './schema.ts';

/** The number of slots of each indexed option. For example, `scsi[n]` covers scsi0 to scsi30. */
const indexedOptionCounts: Readonly<Record<string, number>> = {
  ide: 4,
  sata: 6,
  scsi: 31,
  virtio: 16,
  net: 32,
  unused: 256,
  mp: 256,
  dev: 256,
  hostpci: 16,
  usb: 14,
  numa: 8,
  parallel: 3,
  serial: 4,
  ipconfig: 32,
  virtiofs: 10,
};

/** Validates parameters against the endpoint schema. Throws a 400 that lists every invalid parameter. */
export function checkParameters(
  endpoint: Endpoint,
  sent: RawParameters,
  { clarifiesRequirements: clarified }: Pick<Behaviour, 'clarifiesRequirements'>,
): Parameters {
  const errors: Record<string, string> = {};
  const values = new Map<string, string>();
  for (const [name, value] of sent) {
    const rule = findRule(endpoint.parameters, name);
    const issue = rule ? checkValue(rule, { name, value, clarified }) : unknownProperty;
    if (issue !== undefined) errors[name] = issue;
    else values.set(name, formatValue(value));
  }
  for (const [name, parameter] of Object.entries(endpoint.parameters)) {
    if (!sent.has(name) && !parameter.optional && !name.endsWith('[n]')) errors[name] = missingProperty;
    const { requires } = parameter;
    if (requires && sent.has(name) && !sent.has(requires)) {
      errors[requires] = describeRequirement(name, clarified);
    }
  }
  if (Object.keys(errors).length > 0) throw parameterError(errors);
  return new Parameters(values);
}

/** Looks up the schema of a parameter, including indexed options such as `scsi0`. */
export function findRule(parameters: Endpoint['parameters'], name: string): Parameter | undefined {
  if (Object.hasOwn(parameters, name) && !name.endsWith('[n]')) return parameters[name];
  const match = /^([a-z]+)(\d+)$/.exec(name);
  if (!match?.[1] || Number(match[2]) >= (indexedOptionCounts[match[1]] ?? 0)) return undefined;
  return parameters[`${match[1]}[n]`];
}

type Rule = Omit<Property, 'versions'> & { readonly propertyString?: Parameter['propertyString'] };
type Properties = Readonly<Record<string, Property>>;

const unknownProperty =
  'property is not defined in schema and the schema does not allow additional properties';
const missingProperty = 'property is missing and it is not optional';

/** Returns the error message for a missing property that the property `name` depends on. */
function describeRequirement(name: string, clarified: boolean): string {
  return clarified
    ? `missing property required by '${name}'`
    : `missing property - '${name}' requires this property`;
}

export interface ValueContext {
  /** The name used in error messages, such as `net0` or `net0.tag`. */
  readonly name: string;
  readonly value: RawValue;
  /** Whether to use the error wording of Proxmox VE 9.0 and later. */
  readonly clarified: boolean;
}

/** Returns the first validation error, or undefined if the value is valid. */
function checkValue(rule: Rule, context: ValueContext): string | undefined {
  const text = formatValue(context.value);
  return (
    checkType(rule, context.value) ??
    checkShape(rule, context, text) ??
    checkLength(rule, text) ??
    checkRange(rule, text) ??
    checkEnum(rule, text)
  );
}

function formatValue(value: RawValue): string {
  if (typeof value === 'boolean') return value ? '1' : '0';
  return Array.isArray(value) ? value.join(',') : String(value);
}

const numberPattern = /^[+-]?(?:\d+\.\d+|\d+\.|\.\d+|\d+)(?:[eE][+-]?\d+)?$/;
const typePatterns: Readonly<Record<string, RegExp>> = {
  integer: /^[+-]?\d+$/,
  number: numberPattern,
  boolean: /^[01]$/,
};

function checkType({ type, format }: Rule, value: RawValue): string | undefined {
  const expected = type ?? 'string';
  const fail = (got: string): string => `type check ('${expected}') failed - got ${got}`;
  if (Array.isArray(value)) return format?.endsWith('-list') ? undefined : fail('ARRAY');
  if (typeof value === 'boolean') return expected === 'boolean' ? undefined : fail('JSON::PP::Boolean');
  const text = formatValue(value);
  return (typePatterns[expected]?.test(text) ?? true) ? undefined : fail(`'${text}'`);
}

function checkShape(rule: Rule, context: ValueContext, text: string): string | undefined {
  const properties = rule.propertyString ?? propertyFormats[rule.format ?? ''];
  const issue = properties
    ? checkPropertyString(properties, { ...context, value: text })
    : rule.format
      ? checkFormat(rule.format, text)
      : undefined;
  if (issue !== undefined) return `invalid format - ${issue}`;
  if (!rule.pattern) return undefined;
  const pattern = new RegExp(`^(?:${rule.pattern.replaceAll('(?^:', '(?:')})$`);
  return pattern.test(text) ? undefined : 'value does not match the regex pattern';
}

function checkLength({ minLength, maxLength }: Rule, text: string): string | undefined {
  if (maxLength && text.length > maxLength) return `value may only be ${maxLength} characters long`;
  return minLength && text.length < minLength
    ? `value must be at least ${minLength} characters long`
    : undefined;
}

function checkRange({ minimum, maximum }: Rule, text: string): string | undefined {
  if (!numberPattern.test(text)) return undefined;
  if (maximum !== undefined && maximum !== null && Number(text) > maximum) {
    return `value must have a maximum value of ${maximum}`;
  }
  if (minimum === undefined || minimum === null || Number(text) >= minimum) return undefined;
  return `value must have a minimum value of ${minimum}`;
}

function checkEnum(rule: Rule, text: string): string | undefined {
  if (!rule.enum || rule.enum.includes(text)) return undefined;
  return `value '${text}' does not have a value in the enumeration '${rule.enum.join(', ')}'`;
}

/**
 * Validates a property string such as `local:1,format=qcow2`. Reports either one syntax error or one error
 * per invalid property.
 */
function checkPropertyString(properties: Properties, context: ValueContext): string | undefined {
  const parts = readParts(properties, formatValue(context.value));
  if (typeof parts === 'string') return `${parts}\n`;
  const issues = Object.entries(properties).flatMap(([key, rule]) => {
    const name = `${context.name}.${key}`;
    const value = parts.get(key);
    if (value === undefined) return rule.optional || rule.alias ? [] : [[name, missingProperty] as const];
    const issue = checkValue(rule, { ...context, name, value });
    const { requires } = rule;
    const isMissing = requires && !parts.has(requires);
    return [
      ...(issue === undefined ? [] : [[name, issue] as const]),
      ...(isMissing
        ? [[`${context.name}.${requires}`, describeRequirement(name, context.clarified)] as const]
        : []),
    ];
  });
  if (issues.length === 0) return undefined;
  return `format error\n${issues.map(([name, issue]) => `${name}: ${issue}\n`).join('')}`;
}

/** Parses a property string into a map, or returns an error message. */
function readParts(properties: Properties, text: string): ReadonlyMap<string, string> | string {
  const parts = new Map<string, string>();
  const defaultKey = Object.keys(properties).find((key) => properties[key]?.defaultKey);
  for (const part of text.split(',').filter((piece) => piece.trim() !== '')) {
    const [, key, value = ''] = /^([^=]+)=(.+)$/s.exec(part) ?? [];
    if (key === undefined) {
      if (part.includes('=')) return 'missing key in comma-separated list property';
      if (defaultKey === undefined) return 'value without key, but schema does not define a default key';
      if (parts.has(defaultKey)) return `duplicate key in comma-separated list property: ${defaultKey}`;
      parts.set(defaultKey, part);
      continue;
    }
    if (parts.has(key)) return `duplicate key in comma-separated list property: ${key}`;
    const alias = properties[key]?.alias;
    // `virtio=<MAC>` sets both the NIC model and the MAC address.
    if (alias === 'macaddr') {
      if (parts.has('model')) return `key alias 'model' is already defined`;
      parts.set('model', key);
    }
    const target = alias ?? key;
    if (!Object.hasOwn(properties, target)) return `invalid key in comma-separated list property: ${target}`;
    parts.set(target, properties[target]?.type === 'boolean' ? readBoolean(value) : value);
  }
  return parts;
}

/** Converts boolean words such as `yes` and `off` to `1` or `0`. */
function readBoolean(text: string): string {
  if (/^(?:1|on|yes|true)$/i.test(text)) return '1';
  return /^(?:0|off|no|false)$/i.test(text) ? '0' : text;
}

const text = { type: 'string', optional: true } as const;
const encoded = { ...text, pattern: '[A-Za-z0-9+\\/]+={0,2}' } as const;

/** Property string formats that the bundled API schema refers to but does not define. */
const propertyFormats: Readonly<Record<string, Readonly<Record<string, Property>>>> = {
  'pve-qm-ipconfig': {
    ip: { ...text, format: 'pve-ipv4-config' },
    gw: { ...text, format: 'ipv4', requires: 'ip' },
    ip6: { ...text, format: 'pve-ipv6-config' },
    gw6: { ...text, format: 'ipv6', requires: 'ip6' },
  },
  'pve-qm-boot': {
    legacy: { ...text, pattern: '[acdn]{1,4}', defaultKey: true },
    order: { ...text, format: 'pve-qm-bootdev-list' },
  },
  'pve-qm-watchdog': {
    model: { ...text, enum: ['i6300esb', 'ib700'], defaultKey: true },
    action: { ...text, enum: ['reset', 'shutdown', 'poweroff', 'pause', 'debug', 'none'] },
  },
  'pve-qm-smbios1': {
    uuid: { ...text, pattern: '[a-fA-F0-9]{8}(?:-[a-fA-F0-9]{4}){3}-[a-fA-F0-9]{12}' },
    version: encoded,
    serial: encoded,
    manufacturer: encoded,
    product: encoded,
    sku: encoded,
    family: encoded,
    base64: { type: 'boolean', optional: true },
  },
};
