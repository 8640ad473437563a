package podstripe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The podstripe API. Instances are thread-safe.
 *
 * <p>Calls throw {@link PodstripeException} on failure, and {@link java.util.concurrent.CancellationException} if the
 * thread is interrupted.
 */
public final class Podstripe implements Calls {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .addModule(new SimpleModule().addSerializer(byte[].class, new BytesAsNumbers()))
          .build();
  /** An answer is an object of one field, written without spaces: what is in it need not be looked for. */
  private static final int HEAD = "{\"answer\":".length();

  private static final int ERROR_HEAD = "{\"error\":".length();

  private final Instances instances = new Instances();

  /**
   * Invokes a function by name, serializing the arguments with Jackson and reading the result as the given class. Most
   * functions also have a typed method.
   */
  @Override
  public <T> T call(Class<T> answer, String name, Object... arguments) {
    return read(answer, answer(name, arguments), HEAD);
  }

  /** Invokes a function and returns JSON, byte-identical across languages. */
  public String callJson(String name, Object... arguments) {
    byte[] text = answer(name, arguments);
    return new String(text, HEAD, text.length - HEAD - 1, StandardCharsets.UTF_8);
  }

  private byte[] answer(String name, Object... arguments) {
    List<Object> request = new ArrayList<>();
    request.add(name);
    Collections.addAll(request, arguments);
    return checked(instances.answer("call", written(request)));
  }

  /** Returns a JSON response, or throws its error. */
  private static byte[] checked(byte[] text) {
    if (text[2] == 'a') {
      return text;
    }
    String error = new String(text, ERROR_HEAD, text.length - ERROR_HEAD - 1, StandardCharsets.UTF_8);
    throw new PodstripeException(read(ErrorDetails.class, text, ERROR_HEAD), error, null);
  }

  private static <T> T read(Class<T> type, byte[] text, int head) {
    try {
      return JSON.readValue(text, head, text.length - head - 1, type);
    } catch (IOException cause) {
      throw new IllegalArgumentException(cause);
    }
  }

  static byte[] written(Object value) {
    try {
      return JSON.writeValueAsBytes(value);
    } catch (JsonProcessingException cause) {
      throw new IllegalArgumentException(cause);
    }
  }

  /**
   * Like {@link #place}, but returns each topic's replicas and specs as one array each, and omits the load. It is much
   * faster for large topics. The request's {@code current} is not supported.
   */
  public FlatPlacement placeFlat(PlaceRequest request) {
    Sections sections = new Sections(instances.answer("place_flat", written(new Object[] {request})));
    FlatPlacement placed = read(FlatPlacement.class, checked(sections.nextBytes()), HEAD);
    placed.topics().replaceAll(
        topic -> topic.error() == null ? topic.withReplicas(sections.nextInts()).withSpecs(sections.nextInts()) : topic);
    return placed;
  }

  /**
   * Parses brokers in any supported format. Racks and pods are null or JSON maps: {@code {"canary": [4, 5, 6]}}.
   */
  public BrokersText readBrokers(String text, String racks, String pods) {
    Map<String, String> maps = new HashMap<>();
    maps.put("racks", racks);
    maps.put("pods", pods);
    return call(BrokersText.class, "readBrokers", text, maps);
  }

  /** Converts a placement or plan to a {@code kafka-reassign-partitions} file. A result with an error is refused. */
  public String toReassignmentJson(Object placement) {
    return call(String.class, "toReassignmentJson", placement);
  }

  /** Like {@link #toReassignmentJson(Object)}, but takes options. */
  public String toReassignmentJson(Object placement, ExportOptions options) {
    return call(String.class, "toReassignmentJson", placement, options);
  }

  /**
   * Returns one topic of a placement or plan as the {@code --replica-assignment} argument of {@code kafka-topics}. The
   * topic may be null if there is only one. A result with an error is refused.
   */
  public String toReplicaAssignment(Object placement, String topic) {
    return call(String.class, "toReplicaAssignment", placement, topic);
  }

  /** Like {@link #toReplicaAssignment(Object, String)}, but takes options. */
  public String toReplicaAssignment(Object placement, String topic, ExportOptions options) {
    return call(String.class, "toReplicaAssignment", placement, topic, options);
  }
}
