// Waits for the page to finish its work, so that tests need no fixed delays.

/** Runs in the page before its scripts, and tracks the timers that have yet to fire. */
export function trackTimers() {
  const { setTimeout, clearTimeout } = globalThis;
  const timers = (globalThis.pendingTimers = new Set());
  globalThis.setTimeout = (run, delay, ...rest) => {
    const id = setTimeout(() => {
      timers.delete(id);
      run(...rest);
    }, delay);
    timers.add(id);
    return id;
  };
  globalThis.clearTimeout = (id) => {
    timers.delete(id);
    clearTimeout(id);
  };
}

/** Waits until no download, worker or timer has been pending for three frames, which lets resize observers run. */
export const settled = (page) =>
  page.waitForFunction(
    (idle) => {
      const { engine, modes } = document.querySelector("placement-calculator") ?? {};
      const isBusy = !engine || modes.cluster.isLoading || engine.pending.size > 0 || globalThis.pendingTimers.size > 0;
      idle.frames = isBusy ? 0 : idle.frames + 1;
      return idle.frames >= 3;
    },
    { frames: 0 },
  );
