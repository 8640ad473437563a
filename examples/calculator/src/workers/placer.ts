// The worker that draws the first answer. It needs only the small module of `podstripe/place`.
import { init, place, placeFlat, toReassignmentJson, toReplicaAssignment } from "podstripe/place";
import { serve } from "podstripe/worker/channel";
import type { Placed } from "../analysis/placed.js";
import { requestOf } from "../analysis/request.js";
import type { Setting } from "../state.js";

const ANSWERS = {
  placed: (setting: Setting): Placed => placeFlat(requestOf(setting)) as Placed,
  assignment: (setting: Setting): string => toReplicaAssignment(place(requestOf(setting)), setting.topic),
  designPlan: (setting: Setting): string => `${toReassignmentJson(place(requestOf(setting)))}\n`,
};

export type PlacerAnswers = typeof ANSWERS;

serve(init, ANSWERS);
