package podstripe;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.api.assignor.GroupSpec;
import org.apache.kafka.coordinator.group.api.assignor.MemberAssignment;
import org.apache.kafka.coordinator.group.api.assignor.MemberSubscription;
import org.apache.kafka.coordinator.group.api.assignor.SubscribedTopicDescriber;
import org.apache.kafka.coordinator.group.api.assignor.SubscriptionType;
import org.junit.jupiter.api.Test;
import podstripe.kafka.CanaryGroupAssignor;

class GroupAssignorTest {
  private static final Set<Uuid> TOPICS = Set.of(new Uuid(7, 11), new Uuid(8, 13), new Uuid(9, 17));

  /** Three members that subscribe to all topics. Counts how often a subscription is read. */
  private static final class Group implements GroupSpec, SubscribedTopicDescriber {
    private final SubscriptionType type;
    private int reads;

    Group(SubscriptionType type) {
      this.type = type;
    }

    public Collection<String> memberIds() {
      return List.of("a", "b", "canary");
    }

    public SubscriptionType subscriptionType() {
      return type;
    }

    public boolean isPartitionAssigned(Uuid topic, int partition) {
      return false;
    }

    public boolean isPartitionAssignable(Uuid topic, int partition) {
      return true;
    }

    public MemberSubscription memberSubscription(String id) {
      return new MemberSubscription() {
        public Optional<String> rackId() {
          return Optional.empty();
        }

        public Optional<String> instanceId() {
          return Optional.of(id);
        }

        public Set<Uuid> subscribedTopicIds() {
          reads++;
          return TOPICS;
        }
      };
    }

    public MemberAssignment memberAssignment(String id) {
      return Map::of;
    }

    public int numPartitions(Uuid topic) {
      return 20;
    }

    public Set<String> racksForPartition(Uuid topic, int partition) {
      return Set.of();
    }
  }

  @Test
  void aSharedSubscriptionIsReadOnceAndGivesTheSameAssignment() {
    var assignor = new CanaryGroupAssignor();
    assignor.configure(Map.of("canary.interval", 10));
    var shared = new Group(SubscriptionType.HOMOGENEOUS);
    var separate = new Group(SubscriptionType.HETEROGENEOUS);
    var assigned = assignor.assign(shared, shared).members();
    assertEquals(1, shared.reads);
    assertEquals(assignor.assign(separate, separate).members(), assigned);
    assertEquals(Set.of(9, 19), assigned.get("canary").partitions().get(new Uuid(7, 11)));
  }

  @Test
  void rangeGivesAMemberTheSamePartitionsOfEveryTopic() {
    var assignor = new CanaryGroupAssignor();
    assignor.configure(Map.of("canary.interval", 7, "canary.assignor", "range"));
    for (var type : SubscriptionType.values()) {
      var group = new Group(type);
      var assigned = assignor.assign(group, group).members();
      assigned.forEach((id, own) -> {
        assertEquals(TOPICS, own.partitions().keySet(), id);
        assertEquals(1, Set.copyOf(own.partitions().values()).size(), id);
      });
      assertEquals(Set.of(6, 13), assigned.get("canary").partitions().get(new Uuid(7, 11)));
    }
  }
}
