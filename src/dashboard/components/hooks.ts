import type { RefObject } from 'preact';
import { useLocation } from 'preact-iso/router';
import { useEffect, useRef, useState } from 'preact/hooks';

/** Changing one of these query parameters adds a history entry. */
const historyParameters = ['view', 'new'];

/** Returns the URL's query parameters and a function that updates them. An empty value removes a parameter. */
export function useSearchParams(): [
  Record<string, string>,
  (changed: Record<string, string | undefined>) => void,
] {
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

/** Names the page in the browser's tab and history. */
export function usePageTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} – Template Hub`;
  }, [title]);
}

/**
 * How much of something long is drawn: a first part at once, and twice as much after each frame until all of it is there.
 * Nobody waits for what is far below, and the page answers in between.
 */
export function useIncrementalCount(all: number, first: number): number {
  const [shown, setShown] = useState(first);
  useEffect(() => {
    if (shown >= all) return undefined;
    let timer: ReturnType<typeof setTimeout>;
    const frame = requestAnimationFrame(() => (timer = setTimeout(() => setShown(2 * shown))));
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [all, shown]);
  return shown;
}

/** The highest share that was shown of a thing, so that its bar never goes back; `of` names the thing. */
export function useMonotonicPercent(of: string, percent: number): number {
  const highest = useRef({ of, percent });
  if (highest.current.of !== of || percent > highest.current.percent) highest.current = { of, percent };
  return highest.current.percent;
}

/** Whether an element has been in sight, or near to it. What is told to be seen already is not looked at. */
export function useHasBeenVisible(element: RefObject<Element | null>, isSeen: boolean): boolean {
  const [wasSeen, setSeen] = useState(isSeen);
  useEffect(() => {
    if (wasSeen || !element.current) return undefined;
    const near = { rootMargin: '25%', scrollMargin: '25%' };
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setSeen(true),
      near,
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element, wasSeen]);
  return wasSeen;
}
