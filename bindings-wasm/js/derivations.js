// @ts-check
// The methods of a cluster that return another cluster, and its lists that are copied from the engine on first use.
import { decoded } from "./arguments.js";
import { withFields } from "./fields.js";
import { isOptions, withLists } from "./short-forms.js";

/** @type {Record<string, (...values: any[]) => unknown>} Turns the arguments of each method into that of the engine. */
export const DERIVATIONS = {
  adopt: (choice) => decoded(choice),
  after: (plan) => decoded(plan),
  addBrokers: (brokers, options) => withFields(options, { brokers }),
  // It selects its brokers as `drain` does.
  takeDown: (which) => withLists("drain", isOptions(which) ? which : { brokerIds: which }),
};

export const LISTS = ["topics", "partitions", "replicas"];
