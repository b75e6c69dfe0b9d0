import { deserialize, serialize } from 'node:v8';
import { deflateRawSync, inflateRawSync } from 'node:zlib';

/** Compresses plain data that is kept for long and rarely read. Returns a function that yields a copy of it. */
export function pack<Value>(value: Value): () => Value {
  const packed = deflateRawSync(serialize(value), { level: 1 });
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- This type was serialized above.
  return () => deserialize(inflateRawSync(packed)) as Value;
}
