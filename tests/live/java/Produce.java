import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends each line of standard input, a JSON list of records, and then prints "sent": Produce BOOTSTRAP stock|plugin. */
final class Produce {
  record Row(String topic, Integer partition, String key, String value, String header) {}

  public static void main(String[] arguments) throws Exception {
    Map<String, Object> settings = new HashMap<>(Map.of("bootstrap.servers", arguments[0]));
    if (arguments[1].equals("plugin")) {
      settings.putAll(Map.of("partitioner.class", "podstripe.kafka.CanaryPartitioner", "canary.interval", 0, "canary.preserve.keys", true));
    }
    var input = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        for (Row row : new JsonMapper().readValue(line, Row[].class)) {
          var record = new ProducerRecord<>(row.topic, row.partition, row.key, row.value);
          record.headers().add("trace", row.header.getBytes(UTF_8));
          producer.send(record);
        }
        producer.flush();
        System.out.println("sent");
      }
    }
  }
}
