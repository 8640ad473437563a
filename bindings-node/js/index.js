import { api } from "./engine.js";

export * from "./exports.js";
export const { PlacementError, engine } = api;

// Both are for engines that must be loaded first. This one is ready when imported.
export const init = async () => {};
export const initSync = () => {};
export default init;
