// My cluster mode, whose code is downloaded after the first answer or when it is needed.
import { html, type TemplateResult } from "lit";
import type { Headline, Host, Mode } from "./mode.js";
import type { ClusterMode } from "./my-cluster/mode.js";
import { message } from "./state.js";

export class DeferredMode implements Mode {
  private mode: ClusterMode | undefined;
  private loading: Promise<ClusterMode> | undefined;
  private fault: string | undefined;

  constructor(private readonly host: Host) {}

  get isLoading(): boolean {
    return this.loading !== undefined && !this.mode && this.fault === undefined;
  }

  get isCheckingInput(): boolean {
    return this.mode?.isCheckingInput ?? false;
  }

  /** Browsers do not repeat a failed import, so a failure lasts until the page is reloaded. */
  load(): Promise<ClusterMode> {
    return (this.loading ??= import("./my-cluster/mode.js")
      .then(
        ({ ClusterMode }) => (this.mode = new ClusterMode(this.host)),
        (fault) => {
          this.fault = `This mode failed to load (${message(fault)}). Reload the page to try again.`;
          throw new Error(this.fault);
        },
      )
      .finally(() => this.host.requestUpdate()));
  }

  get headline(): Headline {
    return this.mode?.headline ?? { text: this.fault ?? "" };
  }

  get navigation(): unknown {
    return this.mode?.navigation;
  }

  get sharing(): Mode["sharing"] {
    return this.mode?.sharing ?? {};
  }

  get queries(): Mode["queries"] {
    return this.mode?.queries ?? [];
  }

  ask(): void {
    if (this.mode) this.mode.ask();
    // The headline reports a failure.
    else this.load().catch(() => {});
  }

  render(): TemplateResult {
    return this.mode?.render() ?? html``;
  }
}
