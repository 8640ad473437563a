package podstripe;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Assignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.junit.jupiter.api.Test;
import podstripe.kafka.CanaryAssignor;
import podstripe.kafka.CanaryGroupAssignor;
import podstripe.kafka.CanaryPartitioner;

class PluginsTest {
  private final Map<String, CanaryAssignor> members = new HashMap<>();

  private static Cluster cluster(int partitions) {
    Node[] nodes = {new Node(1, "localhost", 9092)};
    var infos = IntStream.range(0, partitions).mapToObj(id -> new PartitionInfo("t", id, nodes[0], nodes, nodes)).toList();
    return new Cluster("c", List.of(nodes), infos, Set.of(), Set.of());
  }

  @Test
  void thePartitionerAgreesWithTheCore() {
    var core = new Podstripe();
    List<Object> keys = IntStream.range(0, 200).<Object>mapToObj(at -> "key " + at).toList();
    for (int[] shape : new int[][] {{20, 10}, {23, 4}, {7, 0}, {7, 1}, {3, 10}, {2, 2}}) {
      Cluster cluster = cluster(shape[0]);
      for (Traffic traffic : Traffic.values()) {
        for (boolean preserve : List.of(true, false)) {
          var partitioner = new CanaryPartitioner();
          String name = traffic == Traffic.CANARY ? "canary" : "other";
          partitioner.configure(Map.of("canary.interval", shape[1], "canary.traffic", name, "canary.preserve.keys", preserve));
          // The constructor that this record had before it gained `hash` and `preserveKeys`.
          var request = new PartitionForRequest(shape[0], new Canary(shape[1]), traffic, null, keys, null, null, null);
          assertEquals(
              core.partitionFor(request.withPreserveKeys(preserve)).partitions(),
              keys.stream().map(key -> partitioner.partition("t", key, key.toString().getBytes(UTF_8), null, null, cluster)).toList());
        }
      }
    }
  }

  @Test
  void thePartitionerRequiresPreserveKeysWhereTheCoreDoes() {
    var core = new Podstripe();
    var request = new PartitionForRequest(20, List.<Object>of("key"));
    for (int interval : List.of(0, 1)) {
      core.partitionFor(request.withCanary(new Canary(interval)));
      new CanaryPartitioner().configure(Map.of("canary.interval", interval));
    }
    for (int interval : List.of(2, 10)) {
      var expected = assertThrows(PodstripeException.class, () -> core.partitionFor(request.withCanary(new Canary(interval))));
      var error = assertThrows(ConfigException.class, () -> new CanaryPartitioner().configure(Map.of("canary.interval", interval)));
      assertEquals(expected.getMessage().replace("preserveKeys", "canary.preserve.keys"), error.getMessage());
    }
  }

  @Test
  void anExemptTopicHasNoCanaryPartitions() {
    for (String setting : List.of("canary.exempt.topics", "canary.exempt.prefixes")) {
      Map<String, ?> settings = Map.of("canary.interval", 10, "canary.traffic", "canary", "canary.preserve.keys", true, setting, "t");
      var partitioner = new CanaryPartitioner();
      partitioner.configure(settings);
      var used = IntStream.range(0, 500).map(at -> partitioner.partition("t", at, ("key " + at).getBytes(UTF_8), null, null, cluster(20)));
      assertEquals(20, used.distinct().count());
      assertThrows(ConfigException.class, () -> new CanaryGroupAssignor().configure(settings));
    }
    new CanaryGroupAssignor().configure(Map.of("canary.interval", 10, "canary.exempt.topics", new Uuid(7, 11).toString()));
  }

  @Test
  void membersKeepTheirPartitionsThroughAnEagerRebalance() {
    var before = rebalance(1, "b", "c", "canary");
    var after = rebalance(2, "a", "b", "c", "canary");
    for (String id : List.of("b", "c")) {
      assertEquals(6, after.get(id).partitions().size());
      assertTrue(before.get(id).partitions().containsAll(after.get(id).partitions()), id);
    }
    assertEquals("[t-9, t-19]", after.get("canary").partitions().toString());
  }

  @Test
  void theDefaultKeepsJoinedTopicsTogether() {
    Node[] nodes = {new Node(1, "localhost", 9092)};
    List<String> topics = List.of("left", "right");
    var infos = topics.stream().flatMap(name -> IntStream.range(0, 21).mapToObj(id -> new PartitionInfo(name, id, nodes[0], nodes, nodes)));
    Map<String, Subscription> subscriptions = new HashMap<>();
    var member = new CanaryAssignor();
    for (String id : List.of("a", "b", "c", "canary")) {
      member.configure(Map.of("canary.interval", 10, "canary.traffic", id.equals("canary") ? id : "other"));
      subscriptions.put(id, new Subscription(topics, member.subscriptionUserData(Set.copyOf(topics))));
    }
    var cluster = new Cluster("c", List.of(nodes), infos.toList(), Set.of(), Set.of());
    Map<Integer, String> readers = new HashMap<>();
    member.assign(cluster, new GroupSubscription(subscriptions)).groupAssignment().forEach((id, own) ->
        own.partitions().forEach(it -> assertEquals(id, readers.computeIfAbsent(it.partition(), unused -> id), it.toString())));
    assertEquals(21, readers.size());
    assertEquals("canary", readers.get(19));
    assertThrows(ConfigException.class, () -> member.configure(Map.of("canary.interval", 10, "canary.assignor", "sticky")));
  }

  @SuppressWarnings("removal")
  private Map<String, Assignment> rebalance(int generation, String... ids) {
    Map<String, Subscription> subscriptions = new HashMap<>();
    for (String id : ids) {
      var member = members.computeIfAbsent(id, unused -> new CanaryAssignor());
      member.configure(Map.of("canary.interval", 10, "canary.traffic", id.equals("canary") ? id : "other", "canary.assignor", "uniform"));
      subscriptions.put(id, new Subscription(List.of("t"), member.subscriptionUserData(Set.of("t"))));
    }
    var result = members.get(ids[0]).assign(cluster(20), new GroupSubscription(subscriptions)).groupAssignment();
    result.forEach((id, own) -> members.get(id).onAssignment(own, new ConsumerGroupMetadata("g", generation, id, Optional.empty())));
    return result;
  }
}
