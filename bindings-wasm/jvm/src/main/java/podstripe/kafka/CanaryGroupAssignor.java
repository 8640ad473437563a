package podstripe.kafka;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.Configurable;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.coordinator.group.api.assignor.ConsumerGroupPartitionAssignor;
import org.apache.kafka.coordinator.group.api.assignor.GroupAssignment;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.PartitionAssignorException;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.api.assignor.SubscriptionType;
import podstripe.AssignPartitionsRequest;
import podstripe.AssignPartitionsRequestTopic;
import podstripe.Member;
import podstripe.Podstripe;
import podstripe.PodstripeException;

/**
 * A broker-side assignor for KIP-848 groups. It gives canary partitions to canary members, and the rest to the others.
 *
 * <p>Add it to the brokers' {@code group.consumer.assignors} and set {@code canary.interval} there. Consumers select it with
 * {@code group.remote.assignor=podstripe-canary}. A member is a canary if its {@code group.instance.id} starts with the brokers'
 * {@code canary.instance.id.prefix}, which defaults to "canary". If any of these groups joins topics, set {@code
 * canary.assignor=range} on the brokers.
 */
public final class CanaryGroupAssignor implements ConsumerGroupPartitionAssignor, Configurable {
  private final Podstripe podstripe = new Podstripe();
  private volatile CanarySettings settings;

  private record Assigned(Map<Uuid, Set<Integer>> partitions) implements MemberAssignment {}

  @Override
  public void configure(Map<String, ?> configs) {
    var read = CanarySettings.of(configs);
    boolean areIds = read.exempt().topics().stream().allMatch(id -> id.matches("[A-Za-z0-9_-]{21}[AQgw]"));
    if (!areIds || !read.exempt().prefixes().isEmpty() || read.exempt().internal()) {
      throw new ConfigException("Kafka gives a broker-side assignor no topic names. List topic ids in canary.exempt.topics instead.");
    }
    settings = read;
    warmUp();
  }

  /** Loads the engine while the broker starts. The first assignment would otherwise do so on the coordinator's thread. */
  private void warmUp() {
    var members = List.of(new Member("a").withPartitions(Map.of("t", List.of(0))), new Member("b").withCanary(true));
    var topics = List.of(new AssignPartitionsRequestTopic("t", 20));
    podstripe.assignPartitions(request(members, topics));
  }

  /** Kafka's default for KIP-848 groups is the uniform assignor. */
  private AssignPartitionsRequest request(List<Member> members, List<AssignPartitionsRequestTopic> topics) {
    String assignor = Objects.requireNonNullElse(settings.assignor(), "uniform");
    return new AssignPartitionsRequest(members).withTopics(topics).withCanary(settings.rule()).withAssignor(assignor);
  }

  @Override
  public String name() {
    return "podstripe-canary";
  }

  @Override
  public GroupAssignment assign(GroupSpec group, SubscribedTopicDescriber describer) {
    if (group.memberIds().isEmpty()) {
      return new GroupAssignment(Map.of());
    }
    // The coordinator knows topics only by id. An id's text is a valid topic name.
    Set<Uuid> subscribed = new HashSet<>();
    List<Member> members = new ArrayList<>();
    // A member that lists no topics subscribes to all, which keeps the request of a large group small.
    boolean isHomogeneous = group.subscriptionType() == SubscriptionType.HOMOGENEOUS;
    for (String id : group.memberIds()) {
      if (!isHomogeneous || members.isEmpty()) {
        subscribed.addAll(group.memberSubscription(id).subscribedTopicIds());
      }
      members.add(isHomogeneous ? member(group, id) : member(group, id).withTopics(topicsOf(group, id)));
    }
    var topics = subscribed.stream()
        .sorted()
        .filter(topic -> describer.numPartitions(topic) > 0)
        .map(topic -> new AssignPartitionsRequestTopic(topic.toString(), describer.numPartitions(topic)))
        .toList();
    var request = request(members, topics);
    Map<String, MemberAssignment> assignments = new HashMap<>();
    try {
      for (var member : podstripe.assignPartitions(request).members()) {
        Map<Uuid, Set<Integer>> partitions = new HashMap<>();
        member.partitions().forEach((topic, ids) -> partitions.put(Uuid.fromString(topic), new HashSet<>(ids)));
        assignments.put(member.id(), new Assigned(partitions));
      }
    } catch (PodstripeException error) {
      throw new PartitionAssignorException(error.getMessage());
    }
    return new GroupAssignment(assignments);
  }

  private Member member(GroupSpec group, String id) {
    var subscription = group.memberSubscription(id);
    Map<String, List<Integer>> held = new HashMap<>();
    group.memberAssignment(id).partitions().forEach((topic, ids) -> held.put(topic.toString(), ids.stream().sorted().toList()));
    return new Member(id)
        .withInstanceId(subscription.instanceId().orElse(null))
        .withPartitions(held)
        .withCanary(subscription.instanceId().orElse("").startsWith(settings.instanceIdPrefix()));
  }

  private static List<String> topicsOf(GroupSpec group, String id) {
    // Kafka's set counts topics that do not exist but skips them when iterating, which makes a sized stream throw.
    List<String> topics = new ArrayList<>();
    for (Uuid topic : group.memberSubscription(id).subscribedTopicIds()) {
      topics.add(topic.toString());
    }
    return topics;
  }
}
