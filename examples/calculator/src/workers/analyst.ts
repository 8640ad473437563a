// The worker for everything that needs the full module.
import { init } from "podstripe";
import { serve } from "podstripe/worker/channel";
import { compliance } from "../analysis/compliance.js";
import { created } from "../analysis/creation.js";
import { effect, usage } from "../analysis/effect.js";
import { inventory } from "../analysis/inventory.js";
import { judged } from "../analysis/judged.js";
import { redacted } from "../my-cluster/redaction.js";
import { pinned } from "../analysis/pinned.js";
import { mended } from "../analysis/plan.js";
import { anew } from "../analysis/proposal.js";
import { reached } from "../analysis/reached.js";
import { designedPod, outcome, recommended, recommendedAt } from "../analysis/recommendation.js";
import { rolledOut } from "../analysis/rollout.js";
import { drawn, stands } from "../analysis/stands.js";
import { told, why } from "../analysis/told.js";

const ANSWERS = {
  reached,
  pinned,
  told,
  why,
  designRollout: rolledOut,
  inventory,
  usage,
  effect,
  compliance,
  stands,
  drawn,
  judged,
  outcome,
  designedPod,
  recommendedAt,
  recommended,
  created,
  mended,
  anew,
  redacted,
  rolledOut,
};

export type AnalystAnswers = typeof ANSWERS;

serve(init, ANSWERS);
