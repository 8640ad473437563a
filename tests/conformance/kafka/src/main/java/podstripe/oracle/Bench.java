package podstripe.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import org.apache.kafka.metadata.placement.PartitionAssignment;
import org.apache.kafka.metadata.placement.PlacementSpec;
import org.apache.kafka.metadata.placement.RackListLoop;
import org.apache.kafka.metadata.placement.StripedReplicaPlacer;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.LongSupplier;
import java.util.zip.CRC32;

/** The worker of tests/bench/placement.py for Kafka's own placer, which has no pods and ignores the canary rule. */
public final class Bench {
    private static final ThreadMXBean CLOCK = ManagementFactory.getThreadMXBean();

    /** Written so that no run is optimised away. */
    static volatile long sink;

    private Bench() {
    }

    public static void main(String[] args) throws IOException {
        BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            String[] parts = line.split(" ", 2);
            System.out.println(answer(parts[0], Json.parse(parts[1])));
        }
    }

    private static double answer(String mode, JsonNode request) {
        List<Broker> brokers = new ArrayList<>();
        for (JsonNode broker : request.required("brokers")) {
            brokers.add(new Broker(Json.integer(broker, "id"), Optional.of(broker.required("rack").asText()), false));
        }
        Cluster cluster = new Cluster(brokers);
        JsonNode topic = request.required("topics").required(0);
        int partitions = Json.integer(topic, "partitions");
        short factor = (short) Json.integer(topic, "replicationFactor");
        PlacementSpec spec = new PlacementSpec(0, partitions, factor);
        Random random = new Random(Json.integer(request, "seed"));
        StripedReplicaPlacer placer = new StripedReplicaPlacer(random);
        return switch (mode) {
            case "crc" -> crc(placer.place(spec, cluster).assignments());
            case "racklist" -> millis(() -> RackListLoop.place(RackListLoop.prepare(random, cluster.usableBrokers()), partitions, factor));
            default -> millis(() -> placer.place(spec, cluster).assignments().size());
        };
    }

    private static double millis(LongSupplier run) {
        // The garbage of earlier runs is not this run's cost.
        System.gc();
        long start = CLOCK.getCurrentThreadCpuTime();
        sink = run.getAsLong();
        return (CLOCK.getCurrentThreadCpuTime() - start) / 1e6;
    }

    private static long crc(List<PartitionAssignment> partitions) {
        CRC32 sum = new CRC32();
        ByteBuffer bytes = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        for (PartitionAssignment partition : partitions) {
            for (int id : partition.replicas()) {
                sum.update(bytes.putInt(0, id).array());
            }
        }
        return sum.getValue();
    }
}
