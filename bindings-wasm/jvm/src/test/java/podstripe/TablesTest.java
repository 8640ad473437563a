package podstripe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;

/** Rows that every language answers alike: the READMEs of these folders say what is in them. */
class TablesTest {
  private static final Path TESTS = Path.of("../../tests");
  private static final Path EXAMPLES = Path.of("../../examples/data");
  private static final JsonMapper STRICT =
      JsonMapper.builder().enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES).build();
  /** The arguments of the calls that take more than a request, by the names that rows give them. */
  private static final Map<String, List<String>> ARGUMENTS =
      Map.of(
          "readMetadata", List.of("text"),
          "toReassignmentJson", List.of("placement"),
          "toReplicaAssignment", List.of("placement", "topic"),
          "toClientCall", List.of("placement", "client", "call"));

  private static List<JsonNode> answers() throws IOException {
    List<JsonNode> rows = new ArrayList<>();
    for (String line : Files.readAllLines(TESTS.resolve("answers/table.jsonl"))) {
      rows.add(STRICT.readTree(line));
    }
    return rows;
  }

  private static Object[] listed(JsonNode arguments) {
    return StreamSupport.stream(arguments.spliterator(), false).toArray();
  }

  @Test
  void answersAreThoseOfEveryLanguage() throws IOException {
    for (JsonNode row : answers()) {
      String name = row.get("name").asText();
      JsonNode answer;
      try {
        answer = Requests.PODSTRIPE.call(JsonNode.class, row.get("call").asText(), listed(row.get("arguments")));
      } catch (PodstripeException refused) {
        assertEquals(STRICT.treeToValue(row.get("error"), ErrorDetails.class), refused.details(), name);
        continue;
      }
      assertEquals(row.get("answer"), answer, name);
    }
  }

  /** Each answer of a call with a method fits its record, which has every field and gives back what it has read. */
  @Test
  void recordsHaveEveryField() throws IOException {
    Set<String> seen = new HashSet<>();
    for (JsonNode row : answers()) {
      for (Method method : Calls.class.getMethods()) {
        if (method.getName().equals(row.get("call").asText()) && row.has("answer")) {
          Object answer = STRICT.treeToValue(row.get("answer"), method.getReturnType());
          assertEquals(plain(row.get("answer")), plain(answer), row.get("name").asText());
          seen.add(method.getName());
        }
      }
    }
    assertTrue(seen.size() >= 15, () -> "only " + seen);
  }

  /** Data as JSON has it. Of a broker's pod, null says no more than a field that is not there. */
  private static JsonNode plain(Object data) throws JsonProcessingException {
    return STRICT.readTree(STRICT.writeValueAsString(data).replace("\"pod\":null,", ""));
  }

  /** What {@code parse} reads of a text says all that the text does. */
  @Test
  void topicsThatWereParsedAreTheText() throws IOException {
    String brokers = Files.readString(EXAMPLES.resolve("kafka-4.4/list-endpoints.txt"));
    List<Path> files;
    try (Stream<Path> found = Files.walk(EXAMPLES)) {
      files = found.filter(Files::isRegularFile).toList();
    }
    int audited = 0;
    for (Path file : files) {
      String text = Files.readString(file);
      List<TopicState> topics;
      try {
        topics = Requests.PODSTRIPE.parse(new ParseRequest(text)).topics();
      } catch (PodstripeException refused) {
        continue; // A page, or a text that `parse` does not read.
      }
      if (topics != null && !topics.isEmpty() && topics.get(0).partitions().get(0).leader() != null) {
        Audit expected = Requests.PODSTRIPE.audit(new AuditRequest(brokers, text));
        Audit ofTopics = Requests.PODSTRIPE.audit(new AuditRequest(brokers, topics));
        // A snapshot also has the quorum, which is not among its topics.
        var withoutQuorum =
            expected.findings().stream().filter(it -> it.code() != FindingCode.QUORUM_AT_RISK).toList();
        assertEquals(withoutQuorum, ofTopics.findings(), file.toString());
        assertEquals(expected.health(), ofTopics.health(), file.toString());
        audited++;
      }
    }
    assertTrue(audited >= 5, "few texts show leaders");
  }

  @Test
  void wrongInputsAreRefused() throws IOException {
    for (JsonNode row : STRICT.readTree(TESTS.resolve("bad-input/table.json").toFile())) {
      if (row.path("field").asText().equals("seed") && row.path("value").asText().equals("null")) {
        continue; // The host draws one.
      }
      String call = row.get("call").asText();
      PodstripeException refused =
          assertThrows(
              PodstripeException.class,
              () -> Requests.PODSTRIPE.call(JsonNode.class, call, arguments(call, row.get("request"))),
              row.get("name").asText());
      List<String> expected = new ArrayList<>();
      for (String name : List.of("code", "field", "value", "message")) {
        expected.add(row.path(name).isTextual() ? row.get(name).asText() : null);
      }
      ErrorDetails details = refused.details();
      assertEquals(
          expected, Arrays.asList(details.code().name(), details.field(), details.value(), details.message()));
    }
  }

  private static Object[] arguments(String call, JsonNode request) throws JsonProcessingException {
    if (call.equals("readBrokers")) {
      ObjectNode options = request.deepCopy();
      return new Object[] {options.remove("brokers"), options};
    }
    List<String> names = ARGUMENTS.get(call);
    return names == null ? new Object[] {request} : names.stream().map(request::get).toArray();
  }
}
