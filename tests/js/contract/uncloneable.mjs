// A worker whose functions return or throw what cannot be cloned.
import { serve } from "/podstripe/worker/channel.js";

serve(() => {}, {
  one: () => 1,
  result: () => ({ format() {} }),
  error: () => Promise.reject({ format() {} }),
  nothing: () => Promise.reject(undefined),
});
