package podstripe;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static podstripe.Requests.PODSTRIPE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FlatTest {
  private static final JsonMapper JSON = new JsonMapper();

  /** Checks that {@code placeFlat} gives the result of {@code place}, flattened and without the load. */
  private static FlatPlacement placeBothWays(PlaceRequest request) {
    ObjectNode expected = JSON.valueToTree(PODSTRIPE.place(request));
    expected.remove("load");
    for (JsonNode topic : expected.get("topics")) {
      if (!topic.has("error")) {
        ArrayNode replicas = JSON.createArrayNode();
        topic.get("replicas").forEach(row -> replicas.addAll((ArrayNode) row));
        ArrayNode specs = JSON.createArrayNode();
        topic.get("specs").forEach(spec -> specs.add(spec.get("start")).add(spec.get("count")).add(spec.get("eligible")));
        ((ObjectNode) topic).<ObjectNode>set("replicas", replicas).set("specs", specs);
      }
    }
    FlatPlacement flat = PODSTRIPE.placeFlat(request);
    assertEquals(expected, JSON.valueToTree(flat));
    return flat;
  }

  @Test
  void equalsPlaceOnTheTable() throws IOException {
    int compared = 0;
    for (String line : Files.readAllLines(Path.of("../../tests/answers/table.jsonl"))) {
      JsonNode row = JSON.readTree(line);
      JsonNode request = row.path("arguments").path(0);
      boolean isSupported = request.path("brokers").isArray() && !request.has("current");
      if (row.get("call").asText().equals("place") && row.has("answer") && isSupported) {
        placeBothWays(JSON.treeToValue(request, PlaceRequest.class));
        compared++;
      }
    }
    assertTrue(compared >= 3, "few rows were compared");
  }

  @Test
  void failedTopicsHaveNoArrays() {
    List<Broker> brokers =
        IntStream.range(0, 60)
            .mapToObj(at -> new Broker(Integer.MAX_VALUE - at).withRack(new Rack("r" + at % 3)).withPod(at < 9 ? "canary" : "stable"))
            .toList();
    List<Topic> topics =
        List.of(
            new Topic("fails-first", 2000).withPartitions(1),
            new Topic("large", 3).withPartitions(5000),
            new Topic("fails-between", 2000).withPartitions(1),
            new Topic("empty", 3).withPartitions(0),
            new Topic("grown", 2).withPartitions(7).withStartPartition(5));
    PlaceRequest request = new PlaceRequest(brokers, topics).withCanary(new Canary(10).withPod("canary")).withSeed(1L);

    List<FlatPlacementTopic> placed = placeBothWays(request.withErrors("report")).topics();
    assertNull(placed.get(2).replicas());
    assertEquals(0, placed.get(3).replicas().length);
    assertArrayEquals(new int[] {5, 4, 0, 9, 1, 1, 10, 2, 0}, placed.get(4).specs());

    assertEquals(
        assertThrows(PodstripeException.class, () -> PODSTRIPE.place(request)).toJson(),
        assertThrows(PodstripeException.class, () -> PODSTRIPE.placeFlat(request)).toJson());
  }

  @Test
  void currentTopicsAreRejected() {
    PlaceRequest request = Requests.place(10).withCurrent("Topic: t");
    assertEquals("current", assertThrows(PodstripeException.class, () -> PODSTRIPE.placeFlat(request)).field());
  }

  @Test
  void theSeedThatIsDrawnIsReported() {
    PlaceRequest request = Requests.place(10).withSeed(null);
    FlatPlacement first = PODSTRIPE.placeFlat(request);
    assertNotEquals(first.seed(), PODSTRIPE.placeFlat(request).seed());
    FlatPlacement again = placeBothWays(request.withSeed(Long.valueOf(first.seed())));
    assertArrayEquals(first.topics().get(0).replicas(), again.topics().get(0).replicas());
  }
}
