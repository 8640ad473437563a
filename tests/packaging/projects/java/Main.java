import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import podstripe.PlaceRequest;
import podstripe.Podstripe;
import podstripe.Topic;

final class Main {
  public static void main(String[] arguments) throws IOException {
    var podstripe = new Podstripe();
    var brokers = podstripe.readBrokers(Files.readString(Path.of(arguments[0])), null, null).brokers();
    var topics = List.of(new Topic("orders", 3).withPartitions(4));
    var placed = podstripe.place(new PlaceRequest(brokers, topics).withSeed(42L));
    System.out.println(podstripe.toReplicaAssignment(placed, "orders"));
  }
}
