/** Brokers are to be broken, or healed if they all are broken. */
export const breaks = (of: HTMLElement, brokers: readonly number[]): boolean =>
  of.dispatchEvent(new CustomEvent("broken", { detail: brokers, bubbles: true, composed: true }));
