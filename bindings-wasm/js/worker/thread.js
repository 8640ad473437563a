// @ts-check
// The script of the Web Worker.
import { start } from "./server.js";

start();
