import java.io.OutputStream;

/** Runs a server of any Kafka release until standard input closes, so that it never outlives a test: Server CLASS CONFIG. */
final class Server {
  public static void main(String[] arguments) throws Exception {
    new Thread(() -> {
      try {
        Class.forName(arguments[0]).getMethod("main", String[].class).invoke(null, (Object) new String[] {arguments[1]});
      } catch (ReflectiveOperationException error) {
        error.printStackTrace();
        Runtime.getRuntime().halt(1);
      }
    }).start();
    System.in.transferTo(OutputStream.nullOutputStream());
    Runtime.getRuntime().halt(0);
  }
}
