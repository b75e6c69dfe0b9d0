import type { RefObject } from 'preact';
import { useLocation } from 'preact-iso/router';
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks';

/** Query parameters that add a browser history entry when they change. */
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

/** Returns the `tabs` of a page header, which keep the view in the URL. `first` is the default. */
export function useTabs(views: Readonly<Record<string, string>>, first: string) {
  const [{ view = first }, change] = useSearchParams();
  const select = (name: string) => change({ view: name === first ? undefined : name });
  return { label: 'View', views, view: Object.hasOwn(views, view) ? view : first, change: select };
}

/** A list of up to this many items is taken in at a glance. */
const shortListLength = 10;

/**
 * Returns whether a list is long enough for filters and sort controls, or is filtered already. The controls then stay,
 * so that they do not vanish while someone uses them.
 */
export function useListControls(total = 0, isFiltered = false): boolean {
  const isShown = useRef(false);
  isShown.current ||= isFiltered || total > shortListLength;
  return isShown.current;
}

export function usePageTitle(title: string): void {
  useEffect(() => {
    document.title = `${title} – Template Hub`;
  }, [title]);
}

/**
 * Returns how many items of a long list to render. The count doubles after each frame, by at most 100 items, so
 * the first items appear immediately and the page stays responsive.
 */
export function useIncrementalCount(total: number, first: number): number {
  const [count, setCount] = useState(first);
  useEffect(() => {
    if (count >= total) return undefined;
    let timer: ReturnType<typeof setTimeout>;
    const frame = requestAnimationFrame(
      () => (timer = setTimeout(() => setCount(count + Math.min(count, 100)))),
    );
    return () => {
      cancelAnimationFrame(frame);
      clearTimeout(timer);
    };
  }, [total, count]);
  return count;
}

/** Returns the highest percentage seen for `key`, so that a progress bar never moves backwards. */
export function useMonotonicPercent(key: string, percent: number): number {
  const highest = useRef({ key, percent });
  if (highest.current.key !== key || percent > highest.current.percent) highest.current = { key, percent };
  return highest.current.percent;
}

/** Returns whether an element has ever been in or near the viewport. */
export function useHasBeenVisible(element: RefObject<Element | null>, isInitiallyVisible: boolean): boolean {
  const [wasVisible, setVisible] = useState(isInitiallyVisible);
  useEffect(() => {
    if (wasVisible || !element.current) return undefined;
    const margins = { rootMargin: '25%', scrollMargin: '25%' };
    const observer = new IntersectionObserver(
      (entries) => entries.some(({ isIntersecting }) => isIntersecting) && setVisible(true),
      margins,
    );
    observer.observe(element.current);
    return () => observer.disconnect();
  }, [element, wasVisible]);
  return wasVisible;
}

/** Returns the current width of an element in rem. It is undefined in the first render, which is never painted. */
export function useWidth(element: RefObject<Element | null>): number | undefined {
  const [width, setWidth] = useState<number>();
  useLayoutEffect(() => {
    const { current } = element;
    if (!current) return undefined;
    const measure = () => {
      const pixelsPerRem = Number.parseFloat(getComputedStyle(document.documentElement).fontSize);
      setWidth(current.clientWidth / pixelsPerRem);
    };
    measure();
    // Wait for the next frame, because a render inside the callback could resize the observed element again.
    const observer = new ResizeObserver(() => requestAnimationFrame(measure));
    observer.observe(current);
    return () => observer.disconnect();
  }, [element]);
  return width;
}
