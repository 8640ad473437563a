import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/**
 * Writes to an ordinary partition of `orders` while the canary pod is bad, and prints how many writes succeeded:
 * Bystander new|shared|separate KEY=VALUE...
 */
final class Bystander {
  private static final int ORDINARY = 0;
  private static final int CANARY = 9;

  public static void main(String[] arguments) throws Exception {
    Properties config = new Properties();
    config.putAll(Map.of("buffer.memory", "1000000", "max.block.ms", "5000"));
    for (int at = 1; at < arguments.length; at++) {
      String[] setting = arguments[at].split("=", 2);
      config.put(setting[0], setting[1]);
    }
    System.out.println(arguments[0].equals("new") ? newProducers(config) : busyProducer(config, arguments[0].equals("shared")));
    System.exit(0);
  }

  private static KafkaProducer<byte[], byte[]> producer(Properties config) {
    return new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
  }

  private static ProducerRecord<byte[], byte[]> record(int partition) {
    return new ProducerRecord<>("orders", partition, null, new byte[10_000]);
  }

  /** Returns how many of 40 new producers wrote their first record. */
  private static int newProducers(Properties config) throws InterruptedException {
    int written = 0;
    for (int run = 0; run < 40; run++) {
      try (var producer = producer(config)) {
        producer.send(record(ORDINARY)).get();
        written++;
      } catch (ExecutionException | KafkaException error) {
        System.err.println(error);
      }
    }
    return written;
  }

  /** Returns the ordinary writes of 10 s, at up to 100 a second, after canary records have filled a buffer. */
  private static int busyProducer(Properties config, boolean isShared) throws InterruptedException {
    var ordinary = producer(config);
    var canary = isShared ? ordinary : producer(config);
    new Thread(() -> {
      while (true) {
        canary.send(record(CANARY));
      }
    }).start();
    Thread.sleep(3000);
    var written = new AtomicInteger();
    for (long end = System.nanoTime() + 10_000_000_000L; System.nanoTime() < end; Thread.sleep(10)) {
      ordinary.send(record(ORDINARY), (metadata, error) -> written.addAndGet(error == null ? 1 : 0));
    }
    return written.get();
  }
}
