import { answers } from "./answers.mjs";
import { carried } from "./carried.mjs";
import { cases } from "./cases.mjs";
import { clients } from "./clients.mjs";
import { clusters } from "./clusters.mjs";
import { deprecated } from "./deprecated.mjs";
import { errors } from "./errors.mjs";
import { hostile } from "./hostile.mjs";
import { inputs } from "./inputs.mjs";
import { numbers } from "./numbers.mjs";
import { partitioner } from "./partitioner.mjs";
import { sizes } from "./sizes.mjs";
import { surface } from "./surface.mjs";

/**
 * What every engine must hold to, by name. `api` is the module as imported and ready, of the whole package or of
 * `podstripe/place`, which is asked what it has; `data` has the tables of bad input and of answers, the text of index.d.ts
 * and the engine's name.
 */
export const contract = (api, data) =>
  Object.assign(
    {},
    ...[
      surface,
      answers,
      cases,
      inputs,
      clients,
      numbers,
      errors,
      hostile,
      partitioner,
      clusters,
      carried,
      sizes,
      deprecated,
    ].map((part) => part(api, data)),
  );
