import type { Behaviour } from '../behaviour.ts';
import { parameterError } from '../errors.ts';
import { Parameters, type RawParameters, type RawValue } from './call.ts';
import { checkFormat } from './formats.ts';
import type { Endpoint, Parameter, Property } from './schema.ts';

/** How many of a numbered option there are: `scsi[n]` is scsi0 to scsi30. */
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

/** Checks what was sent against the endpoint's schema: parameters to work with, or the refusal with every complaint. */
export function checkParameters(
  endpoint: Endpoint,
  sent: RawParameters,
  { clarifiesRequirements: clarified }: Pick<Behaviour, 'clarifiesRequirements'>,
): Parameters {
  const errors: Record<string, string> = {};
  const values = new Map<string, string>();
  for (const [name, value] of sent) {
    const rule = findRule(endpoint.parameters, name);
    const complaint = rule ? checkValue(rule, { name, value, clarified }) : unknownProperty;
    if (complaint !== undefined) errors[name] = complaint;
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

/** The rule of a parameter by its name, numbered ones included. */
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

/** The complaint when a property is there without the one it needs, as the version words it. */
function describeRequirement(name: string, clarified: boolean): string {
  return clarified
    ? `missing property required by '${name}'`
    : `missing property - '${name}' requires this property`;
}

/** What a value is checked for beside its rule. */
export interface ValueContext {
  /** Its name in complaints: `net0`, within an option `net0.tag`. */
  readonly name: string;
  readonly value: RawValue;
  /** Wording since 9.0. */
  readonly clarified: boolean;
}

/** The first complaint about a value, or undefined. */
function checkValue(rule: Rule, checked: ValueContext): string | undefined {
  const text = formatValue(checked.value);
  return (
    checkType(rule, checked.value) ??
    checkShape(rule, checked, text) ??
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
  const wanted = type ?? 'string';
  const fail = (got: string): string => `type check ('${wanted}') failed - got ${got}`;
  if (Array.isArray(value)) return format?.endsWith('-list') ? undefined : fail('ARRAY');
  if (typeof value === 'boolean') return wanted === 'boolean' ? undefined : fail('JSON::PP::Boolean');
  const text = formatValue(value);
  return (typePatterns[wanted]?.test(text) ?? true) ? undefined : fail(`'${text}'`);
}

function checkShape(rule: Rule, checked: ValueContext, text: string): string | undefined {
  const properties = rule.propertyString ?? propertyFormats[rule.format ?? ''];
  const complaint = properties
    ? checkPropertyString(properties, { ...checked, value: text })
    : rule.format
      ? checkFormat(rule.format, text)
      : undefined;
  if (complaint !== undefined) return `invalid format - ${complaint}`;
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

/** `local:1,format=qcow2`: a text that cannot be taken apart has one complaint, its parts have one each. */
function checkPropertyString(properties: Properties, checked: ValueContext): string | undefined {
  const parts = readParts(properties, formatValue(checked.value));
  if (typeof parts === 'string') return `${parts}\n`;
  const complaints = Object.entries(properties).flatMap(([key, rule]) => {
    const name = `${checked.name}.${key}`;
    const value = parts.get(key);
    if (value === undefined) return rule.optional || rule.alias ? [] : [[name, missingProperty] as const];
    const complaint = checkValue(rule, { ...checked, name, value });
    const { requires } = rule;
    const lacks = requires && !parts.has(requires);
    return [
      ...(complaint === undefined ? [] : [[name, complaint] as const]),
      ...(lacks
        ? [[`${checked.name}.${requires}`, describeRequirement(name, checked.clarified)] as const]
        : []),
    ];
  });
  if (complaints.length === 0) return undefined;
  return `format error\n${complaints.map(([name, complaint]) => `${name}: ${complaint}\n`).join('')}`;
}

/** The parts of an option by their keys, or why it has none. */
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
    // A network card's address stands behind its model: both are told at once.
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

/** Inside an option booleans may be words. */
function readBoolean(text: string): string {
  if (/^(?:1|on|yes|true)$/i.test(text)) return '1';
  return /^(?:0|off|no|false)$/i.test(text) ? '0' : text;
}

const text = { type: 'string', optional: true } as const;
const encoded = { ...text, pattern: '[A-Za-z0-9+\\/]+={0,2}' } as const;

/** Named formats of options made of properties, whose parts the schema leaves out. */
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
