package podstripe.kafka;

import static org.apache.kafka.common.config.ConfigDef.NO_DEFAULT_VALUE;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.NonEmptyString;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidString;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.internals.Topic;
import podstripe.Canary;
import podstripe.Exemptions;

/** The settings of the plug-ins. {@code preserveKeys} and {@code assignor} are null if they are not set. */
record CanarySettings(
    int interval, boolean isCanary, Boolean preserveKeys, String instanceIdPrefix, Exemptions exempt, String assignor) {
  private static final ConfigDef KNOWN = new ConfigDef()
      .define("canary.interval", Type.INT, NO_DEFAULT_VALUE, Range.atLeast(0), Importance.HIGH, "One partition in N is a canary")
      .define("canary.traffic", Type.STRING, "other", ValidString.in("canary", "other"), Importance.HIGH, "Whether this client is a canary")
      .define("canary.preserve.keys", Type.BOOLEAN, null, Importance.HIGH, "Whether keys keep their partition where possible")
      .define("canary.exempt.topics", Type.LIST, "", Importance.MEDIUM, "Topics without canary partitions")
      .define("canary.exempt.prefixes", Type.LIST, "", Importance.MEDIUM, "Prefixes of topics without canary partitions")
      .define("canary.exempt.internal", Type.BOOLEAN, false, Importance.LOW, "Whether internal topics are exempt")
      .define("canary.assignor", Type.STRING, "range", ValidString.in("uniform", "range"), Importance.HIGH, "Joins need range")
      .define("canary.instance.id.prefix", Type.STRING, "canary", new NonEmptyString(), Importance.HIGH, "Marks canary members");

  static CanarySettings of(Map<String, ?> settings) {
    Map<String, Object> own = KNOWN.parse(settings);
    return new CanarySettings(
        (int) own.get("canary.interval"),
        own.get("canary.traffic").equals("canary"),
        (Boolean) own.get("canary.preserve.keys"),
        (String) own.get("canary.instance.id.prefix"),
        new Exemptions(
            names(own, "canary.exempt.topics"), names(own, "canary.exempt.prefixes"), (Boolean) own.get("canary.exempt.internal")),
        settings.containsKey("canary.assignor") ? (String) own.get("canary.assignor") : null);
  }

  private static List<String> names(Map<String, Object> own, String setting) {
    List<String> names = ((List<?>) own.get(setting)).stream().map(String::valueOf).toList();
    for (String name : names) {
      if (!name.matches("(?!\\.\\.?$)[A-Za-z0-9._-]{1,249}")) {
        throw new ConfigException(setting, name, "expected a valid topic name");
      }
    }
    return names;
  }

  Canary rule() {
    return new Canary(interval).withExempt(exempt);
  }

  /** Returns the interval, or 0 for an exempt topic. */
  int intervalOf(String topic) {
    boolean isExempt = (exempt.internal() && Topic.isInternal(topic))
        || exempt.topics().contains(topic)
        || exempt.prefixes().stream().anyMatch(topic::startsWith);
    return isExempt ? 0 : interval;
  }
}
