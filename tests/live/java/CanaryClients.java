import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Writes canary and other records, reads them in a group of two, and prints who read what: CanaryClients BOOTSTRAP TOPIC COUNT. */
final class CanaryClients {
  public static void main(String[] arguments) throws InterruptedException {
    String bootstrap = arguments[0];
    String topic = arguments[1];
    int count = Integer.parseInt(arguments[2]);
    AtomicInteger read = new AtomicInteger();
    Map<String, Integer> generations = new ConcurrentHashMap<>();
    CountDownLatch joined = new CountDownLatch(1);
    List<Thread> members = List.of("canary", "other").stream().map(traffic -> new Thread(() -> {
      var settings = settings(bootstrap, traffic);
      settings.putAll(Map.of("group.id", "java", "auto.offset.reset", "earliest", "partition.assignment.strategy", "podstripe.kafka.CanaryAssignor"));
      try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
        consumer.subscribe(List.of(topic));
        while (read.get() < 2 * count) {
          for (ConsumerRecord<String, String> one : consumer.poll(Duration.ofMillis(200))) {
            System.out.println(traffic + "\t" + one.partition() + "\t" + one.value() + "\t" + (one.key() == null ? "" : one.key()));
            read.incrementAndGet();
          }
          if (!consumer.assignment().isEmpty()) {
            generations.put(traffic, consumer.groupMetadata().generationId());
          }
          if (generations.size() == 2 && generations.get("canary").equals(generations.get("other"))) {
            joined.countDown();
          }
        }
      }
    })).toList();
    members.forEach(Thread::start);
    joined.await();
    for (String traffic : List.of("canary", "other")) {
      var settings = settings(bootstrap, traffic);
      settings.put("partitioner.class", "podstripe.kafka.CanaryPartitioner");
      settings.put("canary.preserve.keys", "false");
      try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
        for (int at = 0; at < count; at += 1) {
          producer.send(new ProducerRecord<>(topic, at % 4 == 0 ? null : "java " + at, traffic));
        }
      }
    }
    for (Thread member : members) {
      member.join();
    }
  }

  private static Map<String, Object> settings(String bootstrap, String traffic) {
    return new java.util.HashMap<>(Map.of("bootstrap.servers", bootstrap, "canary.interval", "10", "canary.traffic", traffic));
  }
}
