package podstripe;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import java.io.IOException;

/** Writes a whole percentage as the core does, without the {@code .0} that Jackson adds. */
final class PercentageWriter extends JsonSerializer<Double> {
  @Override
  public void serialize(Double percent, JsonGenerator json, SerializerProvider provider) throws IOException {
    if (percent == percent.longValue()) {
      json.writeNumber(percent.longValue());
    } else {
      json.writeNumber(percent);
    }
  }
}
