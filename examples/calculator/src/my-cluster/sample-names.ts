// The inputs that stand for the samples, so that a sample fits a link.

/** Links and files store these texts, so neither a text nor its cluster may change. */
export const SAMPLES = { plain: "podstripe sample 1", ruled: "podstripe sample 1 with a rule" };

export const isSample = (text: unknown): boolean => text === SAMPLES.plain || text === SAMPLES.ruled;
