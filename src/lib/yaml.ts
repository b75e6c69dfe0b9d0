/** Parses YAML from outside. A small file can otherwise take minutes, or more memory than the process has. */
import {
  CST,
  isAlias,
  isCollection,
  isMap,
  isNode,
  isPair,
  isScalar,
  Lexer,
  LineCounter,
  parseDocument,
  visit,
  YAMLParseError,
  type Alias,
  type Document,
  type Node,
  type SchemaOptions,
} from 'yaml';
import { HubError } from './hub-error.ts';
import { formatLimit, maxEntries } from './input-limits.ts';
import { replaceLoneCarriageReturns } from './line-ends.ts';

/** Maximum number of keys and values. An alias counts as all that it stands for. */
const maxNodes = 50_000;
/** The library searches all anchors and aliases to resolve each alias. */
const maxReferences = 1000;
/** A key or value needs fewer tokens than this, including its punctuation. */
const tokensPerNode = 4;

/** The setup writes an entry for each existing replica under this key, so only `maxNodes` limits it. */
const longMappingKey = 'trusted_copies';

/** A YAML text exceeds a limit. The message follows the name of the file, and never quotes the text. */
export class YamlLimitError extends HubError {
  constructor(reason: string) {
    super('FILE_TOO_LARGE', `is too large: ${reason}`);
  }
}

export interface ParsedYaml {
  /** Has the syntax errors and duplicate keys in `errors`. */
  readonly document: Document;
  /** The node that each alias stands for. An undefined alias has no entry. */
  readonly targets: ReadonlyMap<Alias, Node>;
  /** Returns the line of an offset in the text, starting at 1. */
  readonly lineOf: (offset: number) => number;
  /** Converts the document to plain values. Throws if an alias is undefined or a merge key is invalid. */
  readonly toValue: () => unknown;
}

/**
 * Parses YAML or JSON. Logs nothing and puts no excerpt into errors, because the text may contain secrets.
 *
 * @throws {YamlLimitError} If the text exceeds a limit.
 */
export function parseYaml(source: string, options: SchemaOptions = {}): ParsedYaml {
  const text = replaceLoneCarriageReturns(source);
  checkTokens(text);
  const lineCounter = new LineCounter();
  const lineOf = (offset: number): number => lineCounter.linePos(offset).line;
  const document = parseDocument(text, {
    ...options,
    lineCounter,
    // The library's own check compares each key with all earlier ones.
    uniqueKeys: false,
    prettyErrors: false,
    logLevel: 'silent',
  });
  const targets = resolveAliases(document);
  checkSize(document, targets, lineOf);
  document.errors = [...document.errors, ...findDuplicateKeys(document)];
  // `checkSize` replaces the library's limit, which refuses a small anchor that is used 100 times.
  return { document, targets, lineOf, toValue: (): unknown => document.toJS({ maxAliasCount: -1 }) };
}

function tooManyNodes(): YamlLimitError {
  return new YamlLimitError(
    `it has more than ${formatLimit(maxNodes)} keys and values, including those that an alias ("*") repeats`,
  );
}

const layoutTokens = new Set<CST.TokenType | null>(['space', 'newline', 'comment', 'scalar']);

/** Rejects a document that is certain to have too many nodes, before the parser builds them. */
function checkTokens(text: string): void {
  let count = 0;
  for (const token of new Lexer().lex(text)) {
    // The type `scalar` marks that the next token is a value.
    if (!layoutTokens.has(CST.tokenType(token))) count += 1;
    if (count > maxNodes * tokensPerNode) throw tooManyNodes();
  }
}

function resolveAliases(document: Document): Map<Alias, Node> {
  const anchors = new Map<string, Node>();
  const targets = new Map<Alias, Node>();
  let count = 0;
  visit(document, {
    Node: (_key, node) => {
      if (!isAlias(node) && !node.anchor) return;
      count += 1;
      if (count > maxReferences)
        throw new YamlLimitError(`it has more than ${formatLimit(maxReferences)} anchors and aliases`);
      const target = isAlias(node) && anchors.get(node.source);
      if (target) targets.set(node, target);
      if (node.anchor) anchors.set(node.anchor, node);
    },
  });
  return targets;
}

/** Walks the document as if its aliases were expanded, and stops at the first limit. */
function checkSize(document: Document, targets: ParsedYaml['targets'], lineOf: ParsedYaml['lineOf']): void {
  const pending: unknown[] = [document.contents];
  const longMappings = new Set<unknown>();
  for (let count = 1; pending.length > 0; count += 1) {
    const next = pending.pop();
    const node = isAlias(next) ? targets.get(next) : next;
    const items: unknown[] = isCollection(node) ? node.items : [];
    if (isNode(node) && items.length > maxEntries && !longMappings.has(next))
      throw new YamlLimitError(
        `line ${lineOf(node.range?.[0] ?? 0)}: a list or mapping has more than ${formatLimit(maxEntries)} entries`,
      );
    for (const item of items) {
      if (isPair(item) && isScalar(item.key) && item.key.value === longMappingKey)
        longMappings.add(item.value);
      pending.push(...(isPair(item) ? [item.key, item.value] : [item]));
    }
    if (count + pending.length > maxNodes) throw tooManyNodes();
  }
}

function findDuplicateKeys(document: Document): YAMLParseError[] {
  const errors: YAMLParseError[] = [];
  visit(document, {
    Collection: (_key, node) => {
      const seen = new Set<unknown>();
      for (const { key } of isMap(node) ? node.items : []) {
        if (!isScalar(key)) continue;
        const [start = 0, end = 0] = key.range ?? [];
        if (seen.has(key.value))
          errors.push(new YAMLParseError([start, end], 'DUPLICATE_KEY', 'a key is duplicated'));
        seen.add(key.value);
      }
    },
  });
  return errors.toSorted((first, second) => first.pos[0] - second.pos[0]);
}
