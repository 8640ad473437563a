package podstripe;

import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;

/**
 * A partition's leader. A null reference means unknown, which differs from {@link #NONE}.
 *
 * @param id the broker, or null if there is none
 */
@JsonDeserialize(using = Leader.Reader.class)
public record Leader(@JsonValue Integer id) {
  /** Marks an offline partition. */
  public static final Leader NONE = new Leader(null);

  static final class Reader extends StatedReader<Integer, Leader> {
    private static final long serialVersionUID = 1;

    Reader() {
      super(Leader.class, Integer.class);
    }

    @Override
    Leader of(Integer id) {
      return new Leader(id);
    }
  }
}
