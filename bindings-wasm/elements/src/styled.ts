// Sets inline styles through the CSSOM. A content security policy blocks `style` attributes, which Lit's `styleMap`
// writes on its first render.
import { noChange } from "lit";
import { Directive, directive, type ElementPart } from "lit/directive.js";

type Styles = Readonly<Record<string, string>>;

class Styled extends Directive {
  private names: string[] = [];

  override render(_styles: Styles): typeof noChange {
    return noChange;
  }

  override update({ element }: ElementPart, [styles]: [Styles]): typeof noChange {
    const { style } = element as HTMLElement;
    for (const name of this.names) if (!(name in styles)) style.removeProperty(name);
    for (const [name, value] of Object.entries(styles)) style.setProperty(name, value);
    this.names = Object.keys(styles);
    return noChange;
  }
}

/** Sets CSS properties on the element in whose tag it stands: `<i ${styled({ width })}>`. */
export const styled: (styles: Styles) => unknown = directive(Styled);
