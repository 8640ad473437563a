import { plainArgumentsText } from "../arguments.js";
import { withPlainRules } from "../fields.js";
import { instance } from "../instance.js";
import * as glue from "./podstripe_place.js";

export const { initSync, once, api } = instance(glue, {
  arguments: (values, name) => plainArgumentsText(values.map(withPlainRules), name),
});
