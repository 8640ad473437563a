import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import podstripe.Audit;
import podstripe.AuditRequest;
import podstripe.BlastRadiusRequest;
import podstripe.Canary;
import podstripe.Cause;
import podstripe.NamedRadius;
import podstripe.Podstripe;
import podstripe.PodstripeException;

/**
 * An admin tool that reports canary rule violations, their causes, and each pod's blast radius.
 *
 * <p>Usage: java ClusterAdmin.java BROKERS PODS TOPICS, with files of Kafka tool output.
 */
final class ClusterAdmin {
  public static void main(String[] files) throws IOException {
    Podstripe podstripe = new Podstripe();
    String topics = Files.readString(Path.of(files[2]));
    Canary canary = new Canary(4).withPod("canary");
    try {
      var brokers = podstripe.readBrokers(Files.readString(Path.of(files[0])), null, Files.readString(Path.of(files[1]))).brokers();

      Audit audit = podstripe.audit(new AuditRequest(brokers, topics).withCanary(canary));
      System.out.println(audit.verdict() + ": " + audit.counts().error() + " errors, " + audit.counts().warning() + " warnings");
      for (Cause cause : audit.causes()) {
        System.out.println("- " + cause.message());
      }

      var request = new BlastRadiusRequest(topics).withBrokers(brokers).withCanary(canary);
      for (NamedRadius pod : podstripe.blastRadius(request).pods()) {
        System.out.println(pod.name() + " leads " + pod.led().part() + " of " + pod.led().whole() + " partitions");
      }
    } catch (PodstripeException refused) {
      System.err.println(refused.code() + ": " + refused.getMessage());
      System.exit(2);
    }
  }
}
