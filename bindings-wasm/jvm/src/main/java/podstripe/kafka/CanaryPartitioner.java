package podstripe.kafka;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.kafka.clients.producer.Partitioner;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;

/**
 * Routes a producer's records to either the canary or the non-canary partitions of each topic.
 *
 * <p>Set {@code canary.interval}, {@code canary.traffic} ("canary" or "other") and {@code canary.preserve.keys}. If the last is true,
 * a key keeps the partition that Kafka's partitioner gives it, unless that partition belongs to the other traffic. Set it to false
 * only if podstripe 0.7 or earlier already wrote to the topic without it. It is required with an interval above 1.
 *
 * <p>This is plain Java, because a call into the core would cost more than sending the record. A test compares the two.
 */
public final class CanaryPartitioner implements Partitioner {
  private static final int BATCH_SIZE = 16_384;

  private record Batch(int partition, int bytes) {}

  private final Map<String, Batch> batches = new ConcurrentHashMap<>();
  private final Map<String, Integer> intervals = new ConcurrentHashMap<>();
  private CanarySettings canary;
  private boolean preserveKeys;
  private boolean isCanary;

  @Override
  public void configure(Map<String, ?> settings) {
    canary = CanarySettings.of(settings);
    if (canary.preserveKeys() == null && canary.interval() > 1) {
      throw new ConfigException("canary.preserve.keys: missing; expected true or false, because the wrong value moves most keys to other "
          + "partitions. Choose true for a new topic, or if the keys must stay where the client's default partitioner put them. Choose "
          + "false if podstripe 0.7 or earlier already wrote to the topic without this option");
    }
    intervals.clear();
    isCanary = canary.isCanary();
    preserveKeys = Boolean.TRUE.equals(canary.preserveKeys());
  }

  @Override
  public int partition(String topic, Object key, byte[] keyBytes, Object value, byte[] valueBytes, Cluster cluster) {
    int partitions = cluster.partitionCountForTopic(topic);
    int interval = intervals.computeIfAbsent(topic, canary::intervalOf);
    if (keyBytes != null) {
      int hash = hash(keyBytes);
      return preserveKeys ? preserved(interval, partitions, hash) : own(interval, partitions, hash);
    }
    int size = valueBytes == null ? 0 : valueBytes.length;
    return batches.compute(topic, (name, batch) -> next(batch, size, interval, partitions, cluster.availablePartitionsForTopic(name)))
        .partition;
  }

  private int preserved(int interval, int partitions, int hash) {
    int stock = hash % partitions;
    return isOwn(interval, partitions, stock) ? stock : own(interval, partitions, hash(ByteBuffer.allocate(Integer.BYTES).putInt(hash).array()));
  }

  private static int hash(byte[] bytes) {
    return Utils.toPositive(Utils.murmur2(bytes));
  }

  private boolean isOwn(int interval, int partitions, int partition) {
    return partition < partitions && (isShared(interval, partitions) || (partition % interval == interval - 1) == isCanary);
  }

  /** Returns the traffic's partition with this index, modulo their number. */
  private int own(int interval, int partitions, int place) {
    if (isShared(interval, partitions)) {
      return place % partitions;
    }
    int canaries = partitions / interval;
    if (isCanary) {
      return (place % canaries + 1) * interval - 1;
    }
    int other = place % (partitions - canaries);
    return other + other / (interval - 1);
  }

  /** Records without a key stay with a partition for a batch, then go to another one that has a leader. */
  private Batch next(Batch batch, int size, int interval, int partitions, List<PartitionInfo> available) {
    if (batch != null && batch.bytes < BATCH_SIZE && isOwn(interval, partitions, batch.partition)) {
      return new Batch(batch.partition, batch.bytes + size);
    }
    int[] led = available.stream()
        .mapToInt(PartitionInfo::partition)
        .filter(id -> isOwn(interval, partitions, id))
        .toArray();
    int random = ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE);
    return new Batch(led.length == 0 ? own(interval, partitions, random) : led[random % led.length], size);
  }

  /** Whether a topic is shared by all traffic: it is too small to have a canary partition, or has no other. */
  private boolean isShared(int interval, int partitions) {
    return interval == 0 || partitions < interval || interval == 1;
  }

  @Override
  public void close() {}
}
