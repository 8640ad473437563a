// The entry `podstripe-elements/data`: turns podstripe's results into grids and sentences. It needs no DOM.
export { markOf } from "./condition.js";
export { columnsOfPlaced, columnsOfRows, type Columns, type Grid } from "./grid.js";
export {
  exposureFigure,
  exposureHeadline,
  failureHeadline,
  leaderCanaryFigure,
  leaderCanaryHeadline,
  type Exposed,
} from "./headlines.js";
export { inRows } from "./in-rows.js";
export { MOST as MOST_ROWS, linesOf, nameOf, wordOf, type Line } from "./lines.js";
export { memo } from "./memo.js";
export { betweenAudits } from "./plan/between.js";
export { withoutUnshown } from "./plan/result.js";
export { RISK_KINDS, byImportance, risksOf, type Risk } from "./plan/risks.js";
export { isDown } from "./plan/rows.js";
export { NO_POD, podColours } from "./pod-colours.js";
export { reachOf, type Reach } from "./reach.js";
export { alreadyDown, ofPod, outagesOf, withoutBroken, type Outages } from "./sentence.js";
export { sizeOf } from "./sizes.js";
export { copyFigure, costOf, diskFigure, figureOf, sizeText, timeFigure, type Cost } from "./totals.js";
export { capitalized, count, counted, plainCounted } from "./words.js";
