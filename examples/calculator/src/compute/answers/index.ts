// Everything that the planner's worker answers. These are plain functions, so tests call them without a browser.
import { inventory } from "../cluster.js";
import { archive } from "../export/archive.js";
import { admit, reduced } from "../admission.js";
import { reducedPlan } from "../reading.js";
import { redacted } from "../redaction.js";
import { advice } from "./advice.js";
import { details } from "./details.js";
import { picture, topicNames } from "./picture.js";
import { review, type ResultQuestion } from "./review.js";
import { steps } from "./steps.js";
import { summary } from "./summary.js";

export const ANSWERS = {
  inventory,
  steps,
  picture,
  summary,
  review,
  pinned: async (question: ResultQuestion) => ({ ...(await summary(question)), steps: await steps(question) }),
  advice,
  topicNames,
  details,
  admit,
  reduced,
  reducedPlan,
  archive,
  redacted,
};
