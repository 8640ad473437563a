package podstripe.kafka;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.TopicPartition;
import podstripe.AssignPartitionsRequest;
import podstripe.AssignPartitionsRequestTopic;
import podstripe.Member;
import podstripe.Podstripe;

/**
 * Assigns canary partitions to a group's canary members, and the rest to the other members.
 *
 * <p>Set it as every member's {@code partition.assignment.strategy}, with {@code canary.interval} and {@code
 * canary.traffic} ("canary" or "other"). It assigns by range, as Kafka's consumer does by default, so one member reads partition i of
 * joined topics. {@code canary.assignor=uniform} moves fewer partitions in a rebalance, but does not suit joins.
 */
public final class CanaryAssignor implements ConsumerPartitionAssignor, Configurable {
  private static final JsonMapper JSON = JsonMapper.builder().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();

  private final Podstripe podstripe = new Podstripe();
  private CanarySettings canary;
  /** The last assignment. An eager rebalance revokes all partitions first, so {@code ownedPartitions()} would be empty. */
  private Held held = Held.NOTHING;

  record Held(Map<String, List<Integer>> partitions, Integer generation) {
    static final Held NOTHING = new Held(Map.of(), null);
  }

  @Override
  public void configure(Map<String, ?> settings) {
    canary = CanarySettings.of(settings);
  }

  @Override
  public String name() {
    return "podstripe-canary-java";
  }

  /** One byte that marks a canary, then the last assignment as JSON. Older members send only the byte. */
  @Override
  public ByteBuffer subscriptionUserData(Set<String> topics) {
    try {
      byte[] json = JSON.writeValueAsBytes(held);
      return ByteBuffer.allocate(1 + json.length).put((byte) (canary.isCanary() ? 1 : 0)).put(json).flip();
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  @Override
  public void onAssignment(Assignment assignment, ConsumerGroupMetadata group) {
    Map<String, List<Integer>> partitions = new HashMap<>();
    for (TopicPartition partition : assignment.partitions()) {
      partitions.computeIfAbsent(partition.topic(), topic -> new ArrayList<>()).add(partition.partition());
    }
    held = new Held(partitions, group.generationId() < 0 ? null : group.generationId());
  }

  private static Held heldIn(ByteBuffer data) {
    byte[] json = new byte[data.remaining()];
    data.get(json);
    try {
      return json.length == 0 ? Held.NOTHING : JSON.readValue(json, Held.class);
    } catch (IOException error) {
      throw new UncheckedIOException(error);
    }
  }

  @Override
  public GroupAssignment assign(Cluster cluster, GroupSubscription group) {
    List<Member> members = new ArrayList<>();
    Set<String> names = new TreeSet<>();
    group.groupSubscription().forEach((id, subscription) -> {
      ByteBuffer data = subscription.userData().duplicate();
      boolean canaryMember = data.get() == 1;
      Held before = heldIn(data);
      members.add(new Member(id)
          .withInstanceId(subscription.groupInstanceId().orElse(null))
          .withTopics(subscription.topics())
          .withPartitions(before.partitions())
          .withCanary(canaryMember)
          .withGeneration(before.generation()));
      names.addAll(subscription.topics());
    });
    var topics = names.stream()
        .filter(name -> cluster.partitionCountForTopic(name) != null)
        .map(name -> new AssignPartitionsRequestTopic(name, cluster.partitionCountForTopic(name)))
        .toList();
    Map<String, Assignment> assignments = new HashMap<>();
    var request = new AssignPartitionsRequest(members).withTopics(topics).withCanary(canary.rule()).withAssignor(canary.assignor());
    for (var member : podstripe.assignPartitions(request).members()) {
      List<TopicPartition> partitions = new ArrayList<>();
      member.partitions().forEach((topic, ids) -> ids.forEach(id -> partitions.add(new TopicPartition(topic, id))));
      assignments.put(member.id(), new Assignment(partitions));
    }
    return new GroupAssignment(assignments);
  }
}
