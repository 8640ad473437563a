package podstripe;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** Reads the sections of a response of {@code place_flat}, in order. */
final class Sections {
  private final ByteBuffer rest;

  Sections(byte[] response) {
    rest = ByteBuffer.wrap(response).order(ByteOrder.LITTLE_ENDIAN);
  }

  byte[] nextBytes() {
    byte[] bytes = new byte[rest.getInt()];
    rest.get(bytes);
    return bytes;
  }

  int[] nextInts() {
    int length = rest.getInt();
    int[] numbers = new int[length / Integer.BYTES];
    rest.asIntBuffer().get(numbers);
    rest.position(rest.position() + length);
    return numbers;
  }
}
