/**
 * Reads cloud-config as cloud-init does. cloud-init uses PyYAML, in which `0755` is octal and `no` is a boolean. The
 * `yaml` package's own YAML 1.1 mode is not a substitute: it also converts `y`, `n`, `08` and `1e3`.
 *
 * @see https://yaml.org/type/
 */
import { visit } from 'yaml';
import { z } from 'zod';
import { parseYaml } from './yaml.ts';

/** JSON has no binary type, so a `!!binary` value is stored as an object with its Base64 text. */
export const binarySchema = z.strictObject({ '!!binary': z.string() });

/** A scalar whose type depends on its spelling and its position. */
class Unquoted {
  readonly text: string;
  constructor(text: string) {
    this.text = text;
  }
}

/** Parses the text of a cloud-config to JSON values. Returns undefined if it is not valid YAML. */
export function parseCloudConfig(text: string): unknown {
  try {
    return resolveValues(parseUnresolved(text), []);
  } catch {
    // The parser's messages quote the text, which may contain secrets.
    return undefined;
  }
}

/**
 * Replaces each `cloudConfig` in a parsed YAML document with the value that cloud-init would read. The whole text is
 * parsed again, because an alias may refer to any part of it.
 *
 * @throws {Error} If a merge key (`<<`) is invalid.
 */
export function rereadCloudConfigs(content: unknown, text: string): unknown {
  return text.includes('cloudConfig') ? replaceConfigs(content, parseUnresolved(text)) : content;
}

function replaceConfigs(value: unknown, unresolved: unknown): unknown {
  return mapChildren(value, (child, key) => {
    const counterpart: unknown = Reflect.get(Object(unresolved), key);
    return key === 'cloudConfig' ? resolveValues(counterpart, []) : replaceConfigs(child, counterpart);
  });
}

function parseUnresolved(text: string): unknown {
  const { document, toValue } = parseYaml(text, { schema: 'failsafe', merge: true, resolveKnownTags: false });
  const error = document.errors.find(({ code }) => code !== 'DUPLICATE_KEY');
  if (error) throw error;
  visit(document, {
    Scalar: (position, node) => {
      const { tag, type, source = '' } = node;
      if (position === 'key') return;
      if (tag?.endsWith(':binary')) node.value = { '!!binary': source };
      else if (tag ? /:(int|float|bool|null)$/.test(tag) : type === 'PLAIN')
        node.value = new Unquoted(source);
    },
  });
  return toValue();
}

function resolveValues(value: unknown, path: readonly string[]): unknown {
  if (!(value instanceof Unquoted))
    return mapChildren(value, (child, key) => resolveValues(child, [...path, key]));
  // cloud-init would turn `[chmod, 0750, file]` into `chmod 488 file`, which nobody means.
  const isArgument = path.length === 3 && (path[0] === 'runcmd' || path[0] === 'bootcmd');
  return isArgument && !/^(0|[1-9]\d*)$/.test(value.text) ? value.text : resolveScalar(value.text);
}

/** Dates, and numbers that JSON would change (such as `1.0` or a 20-digit integer), keep their spelling as strings. */
function resolveScalar(text: string): unknown {
  if (/^(~|null|Null|NULL|)$/.test(text)) return null;
  if (/^([Yy]es|YES|[Tt]rue|TRUE|[Oo]n|ON)$/.test(text)) return true;
  if (/^([Nn]o|NO|[Ff]alse|FALSE|[Oo]ff|OFF)$/.test(text)) return false;
  const digits = text.replaceAll(/^[-+]|_/g, '');
  const sign = text.startsWith('-') ? -1 : 1;
  if (/^[-+]?(0b[01_]+|0x[\da-fA-F_]+|0[0-7_]*|[1-9][\d_]*(:[0-5]?\d)*)$/.test(text)) {
    const parts = digits.replace(/^0(?=\d)/, '0o').split(':');
    const integer = sign * parts.reduce((sum, part) => sum * 60 + Number(part), 0);
    return Number.isSafeInteger(integer) ? integer : text;
  }
  const isFloat = /^([-+]?\d[\d_]*\.[\d_]*|\.\d[\d_]*)([eE][-+]\d+)?$/.test(text);
  return isFloat && /^\d+\.\d+$/.test(String(Number(digits))) ? sign * Number(digits) : text;
}

function mapChildren(value: unknown, map: (child: unknown, key: string) => unknown): unknown {
  if (Array.isArray(value)) return value.map((child: unknown, index) => map(child, String(index)));
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return value;
  return Object.fromEntries(Object.entries(value).map(([key, child]) => [key, map(child, key)]));
}
