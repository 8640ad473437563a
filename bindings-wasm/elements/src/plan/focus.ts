// Moves the focus between the brokers with the keyboard.

const buttonsOf = (group: Element | null | undefined): HTMLButtonElement[] => [
  ...(group?.querySelectorAll<HTMLButtonElement>(".bars button") ?? []),
];

/** Left and right go to the next broker, up and down to the next rack, and Home and End to the first and the last. */
export function moveFocus(event: KeyboardEvent): void {
  const own = event.target as HTMLButtonElement;
  if (!own.closest(".bars")) return;
  const all = buttonsOf(event.currentTarget as HTMLElement);
  const rack = own.closest(".rack");
  const across = (other: Element | null | undefined): HTMLButtonElement | undefined =>
    buttonsOf(other)[buttonsOf(rack).indexOf(own)] ?? buttonsOf(other).at(-1);
  const next = {
    ArrowLeft: all[all.indexOf(own) - 1],
    ArrowRight: all[all.indexOf(own) + 1],
    ArrowUp: across(rack?.previousElementSibling),
    ArrowDown: across(rack?.nextElementSibling),
    Home: all[0],
    End: all.at(-1),
  }[event.key];
  if (!next || event.altKey || event.metaKey) return;
  event.preventDefault();
  next.focus();
}
