// Joins the audits of a cluster before and after several plans, so that `<podstripe-plan>` draws them as one plan.
import type { Audit, BrokerDisk } from "podstripe";
import { isAboutFullDisk, type PlanResult } from "./result.js";

/**
 * Returns the brokers' load before and after. A broker that only `after` has was empty before. `overflows` has the disks
 * that a plan overfills, which an audit shows as just full.
 */
export function betweenAudits(before: Audit, after: Audit, overflows: readonly BrokerDisk[] = []): PlanResult {
  const loads = new Map(before.load.map((load) => [load.broker, load]));
  const disks = new Map(before.disks.map((disk) => [disk.broker, disk]));
  const diskOf = (disk: BrokerDisk): BrokerDisk => {
    const earlier = disks.get(disk.broker);
    const empty = disk.capacity === null ? null : 0;
    return {
      ...disk,
      bytesBefore: earlier?.bytesBefore ?? "0",
      bytesBeforeNumber: earlier?.bytesBeforeNumber ?? 0,
      percentBefore: earlier ? earlier.percentBefore : (empty?.toString() ?? null),
      percentBeforeNumber: earlier ? earlier.percentBeforeNumber : empty,
      percentPeak: null,
      percentPeakNumber: null,
    };
  };
  return {
    load: after.load,
    brokers: after.load.map(({ broker, replicas, leaders, currentLeaders }) => {
      const earlier = loads.get(broker);
      return {
        broker,
        replicasBefore: earlier?.replicas ?? 0,
        replicasAfter: replicas,
        leadersBefore: earlier?.currentLeaders ?? earlier?.leaders ?? 0,
        leadersAfter: currentLeaders ?? leaders,
      };
    }),
    disks: after.disks.map((disk) => diskOf(overflows.find(({ broker }) => broker === disk.broker) ?? disk)),
    doubtful: after.doubtful,
    findings: after.findings.filter(isAboutFullDisk),
  };
}
