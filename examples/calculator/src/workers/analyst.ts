// The worker for everything that needs the full module.
import { PlacementError, init } from "podstripe";
import { inventory } from "../inventory.js";
import { judged } from "../judged.js";
import { redacted } from "../my-cluster/redaction.js";
import { sample } from "../my-cluster/sample.js";
import { pinned } from "../pinned.js";
import { mended } from "../plan.js";
import { anew } from "../proposal.js";
import { reached } from "../reached.js";
import { rolledOut } from "../rollout.js";
import { drawn, stands } from "../stands.js";
import { told, why } from "../told.js";
import { serve } from "./serve.js";

const ANSWERS = {
  reached,
  pinned,
  told,
  why,
  designRollout: rolledOut,
  sample,
  inventory,
  stands,
  drawn,
  judged,
  mended,
  anew,
  redacted,
  rolledOut,
};

export type AnalystAnswers = typeof ANSWERS;

serve({ init, PlacementError }, ANSWERS);
