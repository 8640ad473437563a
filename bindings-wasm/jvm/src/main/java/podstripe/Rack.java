package podstripe;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;

/**
 * A broker's rack. A null reference means unknown, which differs from {@link #NONE}.
 *
 * @param name null if there is no rack; as in Kafka, {@code ""} is a valid name
 */
@JsonDeserialize(using = Rack.Reader.class)
public record Rack(@JsonValue String name) {
  /** Marks a broker without a rack. */
  public static final Rack NONE = new Rack(null);

  static final class Reader extends StatedReader<String, Rack> {
    private static final long serialVersionUID = 1;

    Reader() {
      super(Rack.class, String.class);
    }

    @Override
    Rack of(String name) {
      return new Rack(name);
    }
  }
}
