// The form of a design: brokers, zones, disks, and a mix of topics.
import { html, nothing, type TemplateResult } from "lit";
import { MOST_BROKERS, MOST_ZONES, brokersIn, zonesOf, type Design, type TopicGroup } from "../../state/design.js";
import { withDesign } from "../../state/edits.js";
import { amountField, countField, diskField } from "../controls/fields.js";
import type { Page } from "../page.js";

export function designForm(page: Page, design: Design): TemplateResult {
  const edit = (part: Partial<Design>): void => page.set(withDesign(page.state, { ...design, ...part }));
  const { brokers, topics, rule } = design;
  const zones = zonesOf(brokers);
  // New brokers have no pods, so the rule goes too.
  const resize = (count: number, racks: number): void => edit({ brokers: brokersIn(count, racks), rule: null });
  const add = (): void => {
    let number = topics.length + 1;
    while (topics.some(({ name }) => name === `group${number}`)) number += 1;
    const group = { name: `group${number}`, count: 10, partitions: 12, replicationFactor: 3, bytes: 50e9 };
    edit({ topics: [...topics, group] });
  };
  return html`<div class="fields three">
      ${countField("Brokers", brokers.length, (count) => resize(count, Math.min(zones, MOST_ZONES)), { max: MOST_BROKERS })}
      ${countField("Zones (racks)", zones, (count) => resize(brokers.length, count), { min: 0, max: MOST_ZONES })}
      ${diskField("Disk (TB)", design.diskBytes, "unknown", (diskBytes) => edit({ diskBytes }))}
    </div>
    ${rule ? html`<p>Its topics are placed under a rule: 1 in ${rule.interval} partitions is in pod ${rule.pod}.</p>` : nothing}
    ${topics.map((group, at) => groupFields(page, design, group, at, edit))}
    <div class="row spread">
      <button class="link another" @click=${add}>Add a group of topics</button>
      <div class="inline">${countField("min.insync.replicas", design.minIsr, (minIsr) => edit({ minIsr }))}</div>
    </div>`;
}

function groupFields(
  page: Page,
  { topics }: Design,
  group: TopicGroup,
  at: number,
  edit: (part: Partial<Design>) => void,
): TemplateResult {
  const editGroup = (part: Partial<TopicGroup>): void => edit({ topics: topics.with(at, { ...group, ...part }) });
  const remove = (): void => {
    edit({ topics: topics.toSpliced(at, 1) });
    page.show({}, ".cluster .another");
  };
  return html`<div class="fields mix" role="group" aria-label="Topics ${group.name}">
    ${countField("Topics", group.count, (count) => editGroup({ count }))}
    ${countField("Partitions", group.partitions, (partitions) => editGroup({ partitions }))}
    ${countField("Replicas", group.replicationFactor, (replicationFactor) => editGroup({ replicationFactor }))}
    ${amountField("GB per topic", group.bytes, 1e9, "unknown", (bytes) => editGroup({ bytes }))}
    <button class="icon" aria-label="Remove the topics ${group.name}" title="Remove" @click=${remove}>✕</button>
  </div>`;
}
