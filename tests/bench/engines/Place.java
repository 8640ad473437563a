import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.zip.CRC32;
import podstripe.FlatPlacement;
import podstripe.PlaceRequest;
import podstripe.Podstripe;

/** The JVM worker of tests/bench/placement.py. */
final class Place {
  private static final ThreadMXBean CLOCK = ManagementFactory.getThreadMXBean();

  public static void main(String[] arguments) throws IOException {
    Podstripe podstripe = new Podstripe();
    JsonMapper json = new JsonMapper();
    BufferedReader lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] parts = line.split(" ", 2);
      PlaceRequest request = json.readValue(parts[1], PlaceRequest.class);
      long start = CLOCK.getCurrentThreadCpuTime();
      FlatPlacement placed = podstripe.placeFlat(request);
      double elapsed = (CLOCK.getCurrentThreadCpuTime() - start) / 1e6;
      System.out.println(parts[0].equals("crc") ? crc(placed.topics().get(0).replicas()) : elapsed);
    }
  }

  private static long crc(int[] replicas) {
    ByteBuffer bytes = ByteBuffer.allocate(replicas.length * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    bytes.asIntBuffer().put(replicas);
    CRC32 sum = new CRC32();
    sum.update(bytes);
    return sum.getValue();
  }
}
