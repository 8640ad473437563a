// The entry `podstripe-elements/diagram`: `<podstripe-matrix>`, which draws a grid and loads no WebAssembly.
import "./matrix.js";

export { breaks } from "./breaks.js";
export type { Colours } from "./colours.js";
export { shortName } from "./deprecated.js";
export { HEAD } from "./layout.js";
export { SIGNS, type SignName } from "./legend.js";
export type { Matrix } from "./matrix.js";
export { paintNamed, shortNames, sizeOf } from "./picture.js";
export { styled } from "./styled.js";
export { signsOf } from "./replica-painter.js";
