// What the picture's signs mean. Painting says which of them it drew, and the legend lists these alone.

interface Sign {
  glyph: string;
  words: string;
  colour: string;
  /** On a ground of its colour: what is so already, where others are what would be. */
  isFilled?: true;
}

const sign = (glyph: string, words: string, colour: string): Sign => ({ glyph, words, colour });

/** In the order of the legend. */
export const SIGNS = {
  leader: sign("●", "leader", "--leader"),
  preferred: sign("●", "preferred leader", "--leader"),
  follower: sign("○", "follower", "--follower"),
  notInIsr: sign("⊘", "not in the ISR", "--warning"),
  adding: sign("⊕", "being added", "--follower"),
  removing: sign("⊖", "being removed", "--follower"),
  leaderBar: sign("▌", "leader", "--leader"),
  preferredBar: sign("▌", "preferred leader", "--leader"),
  followerBar: sign("▖", "follower", "--follower"),
  notInIsrBar: sign("▂", "not in the ISR", "--warning"),
  leaderShade: sign("▀", "leaders (a stronger colour means more per broker)", "--leader"),
  followerShade: sign("▄", "followers", "--follower"),
  notInIsrShade: sign("▄", "some not in the ISR", "--warning"),
  ledNumber: { ...sign("2", "replicas in a band, including the leader", "--leader"), isFilled: true },
  number: sign("2", "replicas in a band", "--ink"),
  arrives: sign("+", "replica arrives", "--accent"),
  leaves: sign("−", "replica leaves", "--leaving"),
  newPreferred: sign("◆", "new preferred leader", "--accent"),
  elected: sign("◆", "new leader", "--accent"),
  canary: sign("▼", "canary partition", "--accent"),
  tint: sign("█", "canary partitions", "--tint"),
  added: sign("▭", "added partitions", "--accent"),
  violation: sign("□", "violates the rule", "--broken"),
  violationBar: sign("▁", "violates the rule", "--broken"),
  brokenLine: sign("━", "failed broker", "--broken"),
  brokenSome: sign("╍", "band with failed brokers", "--broken"),
  fencedLine: sign("╱╱", "fenced broker", "--faint"),
  offline: { ...sign("✕", "offline", "--broken"), isFilled: true },
  underMinIsr: { ...sign("!", "under min ISR", "--warning"), isFilled: true },
  goesOffline: sign("✕", "goes offline", "--broken"),
  goesUnderMinIsr: sign("!", "goes under min ISR", "--warning"),
  losesLeader: sign("△", "needs a new leader", "--faint"),
  offlineBar: sign("▇", "offline", "--broken"),
  underMinIsrBar: sign("▅", "under min ISR", "--warning"),
  losesLeaderBar: sign("▂", "needs a new leader", "--faint"),
} satisfies Record<string, Sign>;

export type SignName = keyof typeof SIGNS;
/** The signs that a picture has. */
export type Drawn = Set<SignName>;
