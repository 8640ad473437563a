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
import { wordsOf } from "./task.js";

const APPLY = `podstripe apply plan.json ${SERVER}`;
const NO_COMMAND =
  "This tool needs every existing partition, with equal replica counts. Let any reassignment finish, and load the whole topic.";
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
    const { exports, verdict } = this.query.current ?? {};
    const allowed = verdict && this.consent.allows(verdict) && !this.host.isIncomplete ? exports : undefined;
    const { cluster } = this.host.asked;
    return html`<section class="card export side" aria-labelledby="by-plan">
        <h2 id="by-plan">Export the plan</h2>
        ${exports && verdict ? this.consent.render(verdict) : nothing}
        ${
          allowed
            ? html`<button class="button primary" @click=${() => save("plan.json", allowed.plan)}>
                  Download plan.json
                </button>
                <p class="faint">This checks it against the live cluster and its rule, and asks before it starts:</p>
                ${copyable("Apply command", APPLY)}`
            : nothing
        }
      </section>
      <div class="below">
        ${allowed ? this.ways(allowed) : nothing}
        <section class="plan" aria-labelledby="plan">
          <h2 id="plan">${wordsOf(cluster).plan}</h2>
          ${creationSummary(this.query, cluster)}
        </section>
      </div>`;
  }

  private ways({ command, method, calls }: Exports): TemplateResult {
    const { argument, fault } = calls[this.client] ?? {};
    const choose = (client: string): void => {
      this.client = client;
      this.host.requestUpdate();
    };
    const clients = Object.keys(calls).map((name) => [name, name] as const);
    return html`<div class="ways-out">
      <section class="card" aria-labelledby="by-tool">
        <h2 id="by-tool">With kafka-topics</h2>
        <p class="faint">Kafka does not check the rule, so use a recent snapshot.</p>
        ${command === undefined ? html`<p class="fault">${NO_COMMAND}</p>` : copyable("Command", command)}
      </section>
      <section class="card" aria-labelledby="by-client">
        <h2 id="by-client">With a client</h2>
        ${selectField("Client", this.client, clients, choose)}
        ${
          argument === undefined
            ? html`<p class="fault">${fault}</p>`
            : html`<p class="faint">
                  The argument of its call to ${method === "createTopics" ? "create topics" : "add partitions"}:
                </p>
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
