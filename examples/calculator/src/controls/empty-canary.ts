// A canary that no partition is kept in tests nothing, and nobody should have to find that out by a deployment.
import { html, nothing } from "lit";
import type { Canary } from "podstripe";
import type { Isolated } from "../analysis/isolated.js";
import { count, counted } from "./words.js";

/** `more`: what else that means. */
export const emptyCanary = ({ part, whole }: Isolated, { pod, interval = 0 }: Canary, more = "") =>
  part > 0
    ? nothing
    : html`<p class="warned" role="note">
        <b>This canary tests nothing:</b> with an interval of ${count(interval)}, none of ${counted(whole, "partition")}
        is confined to pod ${pod}. ${more} Choose ${interval === 0 ? "an" : "a smaller"} interval.
      </p>`;
