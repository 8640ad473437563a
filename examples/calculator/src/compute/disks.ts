// The capacities that follow from a disk size that the user has entered.
import { load, type Cluster, type Snapshot } from "podstripe";
import { sizeText } from "podstripe-elements/data";

/** A broker's log directories, as a snapshot lists them. */
type Listing = NonNullable<Snapshot["logDirs"]>["brokers"][number];

interface Disk {
  broker: number;
  logDir: string;
  totalBytes: number;
  usableBytes: number;
}

/** Gives each readable log directory a disk that holds only its replicas. Throws with `advice` if they do not fit. */
export function disksOf(listings: readonly Listing[], totalBytes: number, advice: string): Disk[] {
  const disks: Disk[] = [];
  for (const { broker, logDirs } of listings) {
    for (const { logDir, error, partitions } of logDirs) {
      if (error) continue;
      const used = partitions.reduce((sum, { size }) => sum + size, 0);
      if (used > totalBytes) {
        const [needed, size] = [used, totalBytes].map((bytes) => sizeText(BigInt(bytes)));
        throw new Error(`the topics do not fit: broker ${broker} needs ${needed}, and its disk has ${size}. ${advice}`);
      }
      disks.push({ broker, logDir, totalBytes, usableBytes: totalBytes - used });
    }
  }
  return disks;
}

/** Returns the cluster with this disk size for each broker that has sizes, but no capacity. */
export function withDiskSize(cluster: Cluster, totalBytes: number): Cluster {
  const snapshot = JSON.parse(cluster.toJson()) as Snapshot;
  const { disks: known = [], logDirs } = snapshot;
  const lacking = logDirs?.brokers.filter(({ broker }) => !known.some((disk) => disk.broker === broker)) ?? [];
  if (lacking.length === 0) return cluster;
  const disks = [...known, ...disksOf(lacking, totalBytes, "Correct the disk size")];
  return load(JSON.stringify({ ...snapshot, disks }));
}
