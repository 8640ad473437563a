// Disk use per broker before and after the plan.
import { html, nothing, type TemplateResult } from "lit";
import type { BrokerDisk } from "podstripe";
import { styled } from "podstripe-elements/diagram";
import { counted, sizeOf } from "../controls/words.js";
import type { Planned } from "../analysis/plan.js";

export function diskUse({ disks, overfull, moves, podBrokers }: Planned): unknown {
  if (!moves) return nothing;
  const canaries = new Set(podBrokers);
  const hasCapacity = disks.every(({ percentBefore }) => percentBefore !== null);
  const usesOf = (disk: BrokerDisk): (string | null)[] =>
    hasCapacity ? [disk.percentBefore, disk.percentAfter] : [disk.bytesBefore, disk.bytesAfter];
  const full = hasCapacity ? 100 : disks.reduce((most, disk) => Math.max(most, ...usesOf(disk).map(Number)), 1);
  const words = (use: string | null): string => (use === null ? "unknown" : hasCapacity ? `${use}%` : sizeOf(use));
  const item = (disk: BrokerDisk): TemplateResult => {
    const [before = null, after = null] = usesOf(disk);
    const bar = (name: string, use: string | null): TemplateResult =>
      html`<i class=${name} ${styled({ width: `${Math.min(100, (100 * Number(use)) / full)}%` })}></i>`;
    const isOverfull = overfull.includes(disk.broker);
    return html`<li class=${isOverfull ? "overfull" : ""}>
      <span>
        broker ${disk.broker}${canaries.has(disk.broker) ? html` <b>canary</b>` : nothing}
        ${isOverfull ? html`<b>full</b>` : nothing}
      </span>
      <span>${words(before)} → ${words(after)}${hasCapacity ? `, peak ${words(disk.percentPeak)}` : ""}</span>
      <div class="bars">${bar("before", before)}${bar("after", after)}</div>
    </li>`;
  };
  // The fullest broker after the plan comes first. An unknown use may be the highest.
  const rank = (disk: BrokerDisk): number => Number(usesOf(disk)[1] ?? Number.MAX_VALUE);
  const sorted = [...disks].sort((left, right) => rank(right) - rank(left));
  const [inside, outside] = [true, false].map((isCanary) =>
    sorted.filter(({ broker }) => canaries.has(broker) === isCanary),
  );
  return html`<section class="disks" aria-labelledby="disks">
    <h2 id="disks">Disk use per broker, before and after the plan</h2>
    ${
      disks.length === 0
        ? html`<p class="faint">Unknown. Add the output of kafka-log-dirs or a snapshot in step 1.</p>`
        : html`<p class="faint">
              <i class="key before"></i> before <i class="key after"></i> after. ${counted(disks.length, "broker")}, the
              canary pod first, then the fullest.
              ${hasCapacity ? "The peak is the highest possible use while the plan runs." : "Capacity is not known for every broker, so bars are relative to the largest."}
            </p>
            <ul aria-label="Canary brokers">
              ${inside?.map(item)}
            </ul>
            <ul class="scroll" tabindex="0" aria-label="Other brokers">
              ${outside?.map(item)}
            </ul>`
    }
  </section>`;
}
