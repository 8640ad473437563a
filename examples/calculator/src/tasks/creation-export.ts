// Step 4 for new topics or partitions: a command, a client call or a saved plan.
import { html, nothing, type TemplateResult } from "lit";
import type { Exports } from "../analysis/creation.js";
import "../controls/copy-button.js";
import { selectField } from "../controls/fields.js";
import type { Host } from "../mode.js";
import { SERVER } from "../my-cluster/archive.js";
import type { Consent } from "../my-cluster/consent.js";
import { save } from "../sharing/saved.js";
import type { Query } from "../workers/query.js";
import { creationSummary } from "./creation-review.js";

const APPLY = `podstripe apply plan.json ${SERVER}`;
/** The characters of a text that are shown. */
const MOST_SHOWN = 20_000;

export class CreationExport {
  private client = "kafkajs";

  constructor(
    private readonly host: Host,
    private readonly query: Query<"created">,
    private readonly consent: Consent,
  ) {}

  render(): TemplateResult {
    const exports = this.query.current?.exports;
    return html`${creationSummary(this.query, this.host.asked.cluster)}
    ${exports ? this.consent.render(exports.errors) : nothing}
    ${exports && this.consent.allows(exports.errors) ? this.ways(exports) : nothing}`;
  }

  private ways({ command, plan, method, calls }: Exports): TemplateResult {
    const { argument, fault } = calls[this.client] ?? {};
    const choose = (client: string): void => {
      this.client = client;
      this.host.requestUpdate();
    };
    const clients = Object.keys(calls).map((name) => [name, name] as const);
    return html`<div class="ways-out export">
      <section class="card" aria-labelledby="by-plan">
        <h2 id="by-plan">With podstripe</h2>
        <p class="faint">It checks the plan against the live cluster and its rule, and asks before it starts.</p>
        <button class="button primary" @click=${() => save("plan.json", plan)}>Download plan.json</button>
        ${copyable("Apply command", APPLY)}
      </section>
      <section class="card" aria-labelledby="by-tool">
        <h2 id="by-tool">With kafka-topics</h2>
        <p class="faint">Kafka does not check the rule, so use a recent snapshot.</p>
        ${copyable("Command", command)}
      </section>
      <section class="card" aria-labelledby="by-client">
        <h2 id="by-client">With a client</h2>
        ${selectField("Client", this.client, clients, choose)}
        ${
          argument === undefined
            ? html`<p class="fault">${fault}</p>`
            : html`<p class="faint">The argument of its ${method} call, as JSON:</p>
                ${copyable("Client call", argument)}`
        }
      </section>
    </div>`;
  }
}

/** A text that was cut is not shown at all, so that nobody copies a part of it by hand. */
const copyable = (label: string, text: string): TemplateResult =>
  html`<pre tabindex="0" role="region" aria-label=${label}>
${text.length > MOST_SHOWN ? "Too long to show." : text}</pre>
    <copy-button words="Copy ${label.toLowerCase()}" .text=${() => text}></copy-button>`;
