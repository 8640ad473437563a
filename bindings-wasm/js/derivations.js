// @ts-check
// The methods of a cluster that return another cluster, and its lists that are copied from the engine on first use.
import { decoded } from "./arguments.js";
import { withFields } from "./fields.js";
import { IS_ITEM, isOptions } from "./short-forms.js";

/** @type {Record<string, (...values: any[]) => unknown>} Turns the arguments of each method into that of the engine. */
export const DERIVATIONS = {
  adopt: (choice) => decoded(choice),
  after: (plan) => decoded(plan),
  addBrokers: (brokers, options) => withFields(options, { brokers }),
  takeDown: (which) => (isOptions(which) ? which : { brokerIds: IS_ITEM.id(which) ? [which] : which }),
};

export const LISTS = ["topics", "partitions", "replicas"];
