/** Returns the next value of an endless iterator, such as `fc.iterator(arbitrary, { minLength: Infinity })`. Throws if it ends. */
export function nextValue<T>(values: Iterator<T>): T {
  const next = values.next();
  if (next.done) throw new Error('The iterator has ended.');
  return next.value;
}
