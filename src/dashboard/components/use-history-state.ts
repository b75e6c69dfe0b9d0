import { useLayoutEffect, useState } from 'preact/hooks';

/**
 * Like `useState`, but the value is kept in the browser's history entry, so that Back and a reload restore it.
 *
 * @param name - Must be unique within the page.
 * @param initial - Like every later value, it must be JSON.
 */
export function useHistoryState<Value>(name: string, initial: Value): [Value, (value: Value) => void] {
  const [path] = useState(location.pathname);
  const read = (): Value => history.state?.[name] ?? initial;
  const [value, setValue] = useState(read);
  // The router empties the entry whenever the URL changes, so this is checked after each render.
  useLayoutEffect(() => {
    if (location.pathname === path && JSON.stringify(read()) !== JSON.stringify(value))
      history.replaceState({ ...history.state, [name]: value }, '');
  });
  return [value, setValue];
}
