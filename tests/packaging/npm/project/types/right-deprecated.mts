// A program written against fa0f868.
import { generate, type Rule, type Warning } from "podstripe";

const rule: Rule = { pod: "canary", ranges: new Set<[number, number]>([[0, 2]]) };
export const warnings: Warning[] = generate({ brokers: "", current: "", brokerList: [1], rules: [rule] }).warnings;
