import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;

/**
 * Runs applications with the clients' default settings until standard input closes. Each ends at its first exception:
 * Applications BOOTSTRAP CLIENT_ID KIND:TOPIC[:GROUP]...
 */
final class Applications {
  public static void main(String[] arguments) throws Exception {
    for (int at = 2; at < arguments.length; at++) {
      String[] words = arguments[at].split(":");
      Properties config = new Properties();
      config.putAll(Map.of("bootstrap.servers", arguments[0], "client.id", arguments[1] + "-" + at));
      long offset = at;
      new Thread(() -> {
        try {
          run(words, config, offset);
        } catch (Exception error) {
          System.out.println(String.join(":", words) + " ended: " + error);
        }
      }).start();
    }
    System.in.transferTo(java.io.OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(0);
  }

  private static void run(String[] words, Properties config, long offset) throws Exception {
    switch (words[0]) {
      case "keyed" -> produce(config, words[1], 100, true, false);
      case "unkeyed" -> produce(config, words[1], 150, false, false);
      case "synchronous" -> produce(config, words[1], 10, true, true);
      case "classic", "consumer" -> consume(config, words[0], words[1], words[2], Long.MAX_VALUE / 2);
      case "restarting" -> {
        // The members of a group restart in turn.
        for (long lifetime = 10_000 * (1 + offset % 3); ; lifetime = 30_000) {
          consume(config, "classic", words[1], words[2], lifetime);
          Thread.sleep(5_000);
        }
      }
      case "streams", "streams-classic" -> stream(config, words[0].replace("streams-", ""), words[1], words[2]);
      case "repartitioning" -> repartition(config, words[1], words[2]);
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  private static void produce(Properties config, String topic, int perSecond, boolean hasKeys, boolean waits)
      throws Exception {
    var producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
    var dice = new Random(1095);
    while (true) {
      for (int sent = 0; sent < perSecond / 10; sent++) {
        byte[] key = hasKeys ? Integer.toString(dice.nextInt(10_000)).getBytes() : null;
        var result = producer.send(new ProducerRecord<>(topic, key, new byte[160]));
        if (waits) {
          result.get();
        }
      }
      Thread.sleep(100);
    }
  }

  private static void consume(Properties config, String protocol, String topic, String group, long millis) {
    config.putAll(Map.of("group.id", group, "group.protocol", protocol));
    try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      consumer.subscribe(List.of(topic));
      for (long end = System.currentTimeMillis() + millis; System.currentTimeMillis() < end; ) {
        consumer.poll(Duration.ofSeconds(1));
      }
    }
  }

  /** Kafka Streams deletes the records of a repartition topic once it has processed them. */
  private static void repartition(Properties config, String topic, String group) {
    config.putAll(Map.of("application.id", group, "replication.factor", 3, "topic.segment.ms", "5000"));
    config.putAll(Map.of("commit.interval.ms", 1000, "repartition.purge.interval.ms", 2000));
    var builder = new StreamsBuilder();
    config.putAll(Map.of("default.key.serde", Serdes.ByteArraySerde.class, "default.value.serde", Serdes.ByteArraySerde.class));
    builder.stream(topic).repartition().foreach((key, value) -> {});
    new KafkaStreams(builder.build(), config).start();
  }

  private static void stream(Properties config, String protocol, String topic, String group) {
    config.putAll(Map.of("application.id", group, "group.protocol", protocol));
    var builder = new StreamsBuilder();
    builder.stream(topic, Consumed.with(Serdes.ByteArray(), Serdes.ByteArray())).foreach((key, value) -> {});
    new KafkaStreams(builder.build(), config).start();
  }
}
