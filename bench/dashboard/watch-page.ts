/**
 * Collects timings inside the page. This function is serialized to the browser and must not use its outer
 * scope.
 */
export function watchPage(): void {
  const figures: PageFigures = { firstTable: undefined, updates: [], longTasks: [] };
  Reflect.set(window, 'figures', figures);
  const observer = new MutationObserver(() => {
    if (figures.firstTable !== undefined || !document.querySelector('.matrix tbody tr')) return;
    observer.disconnect();
    requestAnimationFrame(() => (figures.firstTable = performance.now()));
  });
  observer.observe(document, { childList: true, subtree: true });
  new PerformanceObserver((list) => {
    for (const { startTime, duration } of list.getEntries())
      figures.longTasks.push({ path: location.pathname, startTime, duration });
  }).observe({ type: 'longtask', buffered: true });
  const { prototype } = MessagePort;
  const listen = prototype.addEventListener;
  prototype.addEventListener = function (this: MessagePort, type: string, listener: unknown) {
    listen.call(this, type, (event: Event) => {
      const startedAt = performance.now();
      if (typeof listener === 'function') listener(event);
      // The update is painted after the next frame.
      requestAnimationFrame(() =>
        setTimeout(() => {
          if (Object(Reflect.get(event, 'data')).kind === 'activity')
            figures.updates.push(performance.now() - startedAt);
        }),
      );
    });
  };
}

/** Page timings in milliseconds. */
export interface PageFigures {
  /** Time from navigation start until the first table is painted. */
  firstTable: number | undefined;
  /** Time from each subscription message until it is painted. */
  readonly updates: number[];
  /** Tasks longer than 50 ms. `startTime` is measured from navigation start. */
  readonly longTasks: { path: string; startTime: number; duration: number }[];
}
