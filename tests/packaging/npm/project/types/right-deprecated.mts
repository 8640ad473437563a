// A program written against the first build of 0.1.0.
import { generate, type Rule, type Warning } from "podstripe";

const rule: Rule = { pod: "canary", ranges: new Set<[number, number]>([[0, 2]]) };
export const warnings: Warning[] = generate({ brokers: "", current: "", brokerList: [1], rules: [rule] }).warnings;
