import { load } from "podstripe/worker";

import { request } from "./example.mjs";

const { brokers, canary, topics, seed } = request;
load(brokers, { canary })
  .then((cluster) => cluster.place(topics, { seed }))
  .then(JSON.stringify, String)
  .then((outcome) => Object.assign(window, { outcome }));
