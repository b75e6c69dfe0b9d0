import { useLocation } from 'preact-iso/router';

/** Changing one of these query parameters adds a history entry. */
const historyParameters = ['view', 'new'];

/** Returns the URL's query parameters and a function that updates them. An empty value removes a parameter. */
export function useQuery(): [Record<string, string>, (changed: Record<string, string | undefined>) => void] {
  const { query, route } = useLocation();
  const change = (changed: Record<string, string | undefined>) => {
    const parameters = new URLSearchParams(location.search);
    for (const [name, value] of Object.entries(changed)) {
      if (value) parameters.set(name, value);
      else parameters.delete(name);
    }
    const text = parameters.toString();
    const addsEntry = historyParameters.some((name) => name in changed);
    route(text ? `${location.pathname}?${text}` : location.pathname, !addsEntry);
    if (addsEntry) scrollTo(0, 0);
  };
  return [query, change];
}
