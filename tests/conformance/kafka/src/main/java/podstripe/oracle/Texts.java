package podstripe.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.tools.ToolTexts;
import org.apache.kafka.tools.reassign.ReassignPartitionsCommand;
import org.apache.kafka.tools.reassign.ReassignTexts;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import static java.nio.charset.StandardCharsets.UTF_8;

/** Texts that Kafka's tools print of drawn clusters, each with what core is to read in it. */
final class Texts {
    private static final Map<String, String> FILTERS = Map.of(
        "offline", "--unavailable-partitions",
        "underReplicated", "--under-replicated-partitions",
        "underMinIsrSetting", "--under-min-isr-partitions");

    private final Dice dice;
    private final RandomBrokers brokers;
    private final RandomTopics topics;

    Texts(Dice dice) {
        this.dice = dice;
        brokers = new RandomBrokers(dice);
        topics = new RandomTopics(dice, 30);
    }

    interface Printing {
        void run() throws Exception;
    }

    /** What is printed to the standard output meanwhile. */
    static String printed(Printing printing) throws Exception {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = System.out;
        try (PrintStream text = new PrintStream(bytes, false, UTF_8)) {
            System.setOut(text);
            printing.run();
        } finally {
            System.setOut(out);
        }
        return bytes.toString(UTF_8);
    }

    private DrawnCluster cluster(int percentMoving) {
        // The controller leaves no fenced broker in the ISR, so they would be of no use here.
        List<Broker> drawn = brokers.drawLive();
        return DrawnCluster.draw(dice, drawn, topics.draw(drawn, 3, percentMoving));
    }

    /** A call of {@code parse}, and the start of its answer. */
    private static ObjectNode parsed(ObjectNode question, String text, String format) {
        question.put("call", "parse").putObject("request").put("text", text);
        return question.putObject("answer").put("format", format);
    }

    ObjectNode describe(ObjectNode question) throws Exception {
        DrawnCluster cluster = cluster(dice.percent(30) ? 50 : 0);
        Admin admin = cluster.admin();
        String text = printed(() -> ToolTexts.describe(admin));
        ArrayNode shown = parsed(question, text, "describe").putArray("topics");
        // Kafka prints topics in the order of a HashMap.
        cluster.topics().stream()
            .sorted(Comparator.comparing(topic -> text.indexOf("Topic: " + topic.name() + "\tTopicId: ")))
            .forEach(topic -> {
                Topic.Partition first = topic.partitions().get(0);
                ObjectNode node = shown.addObject().put("name", topic.name()).put("topicId", topic.id().toString())
                    .put("partitionCount", topic.partitions().size())
                    .put("replicationFactor", first.replicas().size() - first.adding().size());
                ObjectNode configs = node.putObject("configs");
                DrawnCluster.config(topic).entries().stream().filter(config -> !config.isDefault())
                    .forEach(config -> configs.put(config.name(), config.value()));
                ArrayNode partitions = node.putArray("partitions");
                topic.partitions().forEach(partition -> partition.write(partitions));
            });
        return question;
    }

    /**
     * How many partitions the filters of {@code kafka-topics} find. Not the one for those at the minimum in sync: Kafka compares
     * with the setting there, core with what a write needs.
     */
    ObjectNode conditions(ObjectNode question) throws Exception {
        DrawnCluster cluster = cluster(dice.percent(30) ? 50 : 0);
        Admin admin = cluster.admin();
        question.put("call", "audit");
        ObjectNode request = question.putObject("request");
        Broker.writeAll(request, cluster.brokers(), false);
        request.put("current", printed(() -> ToolTexts.describe(admin)));
        ObjectNode health = question.putObject("output").putObject("health");
        for (Map.Entry<String, String> filter : FILTERS.entrySet()) {
            health.put(filter.getKey(), printed(() -> ToolTexts.describe(admin, filter.getValue())).lines().count());
        }
        return question;
    }

    ObjectNode list(ObjectNode question) throws Exception {
        DrawnCluster cluster = cluster(dice.percent(90) ? 50 : 0);
        ArrayNode shown = parsed(question, ReassignTexts.list(cluster.admin()), "list").putArray("topics");
        for (Topic topic : cluster.topics()) {
            List<Topic.Partition> moving = topic.partitions().stream().filter(Topic.Partition::isMoving).toList();
            if (!moving.isEmpty()) {
                ArrayNode partitions = shown.addObject().put("name", topic.name()).putArray("partitions");
                for (Topic.Partition partition : moving) {
                    ObjectNode node = partitions.addObject().put("partition", partition.id());
                    Json.putIds(node, "replicas", partition.replicas());
                    partition.writeMoves(node);
                }
            }
        }
        return question;
    }

    /** Core does not read this one, but names it. */
    ObjectNode verify(ObjectNode question) throws Exception {
        DrawnCluster cluster = cluster(30);
        String plan = ReassignPartitionsCommand.formatAsReassignmentJson(rows(cluster), Map.of());
        String text = printed(() -> ReassignTexts.verify(cluster.admin(), plan));
        parsed(question, text, "verify");
        question.remove("answer");
        question.putObject("error").put("code", "UNEXPECTED_FORMAT").put("value", "verify");
        return question;
    }

    private static Map<TopicPartition, List<Integer>> rows(DrawnCluster cluster) {
        Map<TopicPartition, List<Integer>> rows = new HashMap<>();
        cluster.topics().forEach(topic -> topic.partitions().forEach(partition ->
            rows.put(new TopicPartition(topic.name(), partition.id()), partition.replicas())));
        return rows;
    }

    /** A plan's JSON, read or written: core writes the same bytes. */
    ObjectNode plan(ObjectNode question) throws Exception {
        DrawnCluster cluster = cluster(0);
        Map<TopicPartitionReplica, String> directories = new HashMap<>();
        if (dice.percent(50)) {
            cluster.logDirs().forEach((broker, ofBroker) -> ofBroker.forEach((directory, replicas) ->
                replicas.forEach((partition, info) -> {
                    if (!info.isFuture()) {
                        directories.put(new TopicPartitionReplica(partition.topic(), partition.partition(), broker), directory);
                    }
                })));
        }
        String text = ReassignPartitionsCommand.formatAsReassignmentJson(rows(cluster), directories);
        if (dice.percent(50)) {
            parsed(question, text, "reassignment").set("plan", Json.parse(text));
            return question;
        }
        ObjectNode plan = Json.parse(text);
        question.put("call", "toReassignmentJson").set("request", plan);
        return question.put("answer", text);
    }

    ObjectNode logDirs(ObjectNode question) throws Exception {
        DrawnCluster cluster = cluster(0);
        Admin admin = cluster.admin();
        String text = printed(() -> ToolTexts.logDirs(admin));
        ObjectNode shown = parsed(question, text, "log-dirs").putObject("logDirs");
        ArrayNode answering = shown.putArray("brokers");
        ArrayNode directories = shown.putArray("dirs");
        shown.putArray("failed");
        ArrayNode sizes = shown.putArray("sizes");
        // The order is that of HashMaps, so it is taken from the text; all else is as drawn.
        for (JsonNode broker : Json.parse(text.substring(text.indexOf('{'))).required("brokers")) {
            int id = broker.required("broker").intValue();
            answering.add(id);
            for (JsonNode directory : broker.required("logDirs")) {
                String path = directory.required("logDir").textValue();
                directories.addObject().put("broker", id).put("logDir", path);
                Map<TopicPartition, ReplicaInfo> left = new HashMap<>(cluster.logDirs().get(id).get(path));
                for (JsonNode replica : directory.required("partitions")) {
                    String name = replica.required("partition").textValue();
                    TopicPartition partition = left.keySet().stream().filter(it -> it.toString().equals(name)).findAny().orElseThrow();
                    writeSize(sizes.addObject(), partition, id, path, left.remove(partition));
                }
            }
        }
        return question;
    }

    private static void writeSize(ObjectNode node, TopicPartition partition, int broker, String directory, ReplicaInfo info) {
        node.put("topic", partition.topic()).put("partition", partition.partition()).put("broker", broker)
            .put("logDir", directory).put("size", Long.toString(info.size()))
            .put("sizeNumber", info.size() < 1L << 53 ? Long.valueOf(info.size()) : null)
            .put("offsetLag", Long.toString(info.offsetLag())).put("isFuture", info.isFuture());
    }

    ObjectNode endpoints(ObjectNode question) throws Exception {
        boolean withFenced = dice.percent(50);
        List<Broker> shown;
        do {
            shown = withFenced ? brokers.drawSome() : brokers.drawLive();
        } while (hasNoWidth(shown));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Admin admin = new DrawnCluster(shown, List.of(), Map.of()).admin();
        ToolTexts.endpoints(admin, withFenced, new PrintStream(bytes, true, UTF_8));
        ArrayNode expected = parsed(question, bytes.toString(UTF_8), "list-endpoints").putArray("brokers");
        for (Broker broker : shown) {
            // In a table a rack of blanks, or one that is called null, cannot be told from none.
            Optional<String> rack = broker.rack().map(name -> name.replace((char) 0xa0, (char) 32).strip())
                .filter(name -> !name.isEmpty() && !name.equals("null"));
            expected.addObject().put("id", broker.id()).put("rack", rack.orElse(null)).putNull("pod")
                .put("fenced", broker.fenced()).put("inControlledShutdown", false).put("cordoned", false);
        }
        return question;
    }

    /** Kafka's tool fails if the longest rack is empty. */
    private static boolean hasNoWidth(List<Broker> brokers) {
        List<String> racks = brokers.stream().flatMap(broker -> broker.rack().stream()).toList();
        return !racks.isEmpty() && racks.stream().allMatch(String::isEmpty);
    }
}
