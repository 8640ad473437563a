import { load, type Cluster } from "podstripe";
import * as create from "podstripe/create";
import * as worker from "podstripe/worker";

interface Broker {
  id: number;
  host?: string;
}
interface TopicsResponse {
  pageCount?: number;
  topics?: { name: string }[];
}
declare const brokers: Broker[];
declare const page: TopicsResponse;
declare const pages: readonly TopicsResponse[];
declare const decoded: unknown;
const options = { minInsyncReplicas: 2 };

export const clusters: Cluster[] = [
  load([brokers, page]),
  load([brokers, ...pages], options),
  load([brokers, pages]),
  load([decoded, decoded], options),
  load(decoded, options),
];
export const small: create.Cluster[] = [create.load([brokers, ...pages]), create.load(decoded, options)];
export const remote: worker.Cluster[] = [
  await worker.load([decoded, pages], options),
  await worker.load(decoded, { signal: new AbortController().signal }),
];

// @ts-expect-error: several inputs go in a list.
load(brokers, page);
// @ts-expect-error: a number is no input.
load(3);
// @ts-expect-error: nor is it one in a worker.
await worker.load(3);
