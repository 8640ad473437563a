package podstripe.kafka;

import static org.apache.kafka.common.config.ConfigDef.NO_DEFAULT_VALUE;

import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.Importance;
import org.apache.kafka.common.config.ConfigDef.NonEmptyString;
import org.apache.kafka.common.config.ConfigDef.Range;
import org.apache.kafka.common.config.ConfigDef.Type;
import org.apache.kafka.common.config.ConfigDef.ValidString;

/** The settings of the plug-ins. {@code preserveKeys} is null if it is not set. */
record CanarySettings(int interval, boolean isCanary, Boolean preserveKeys, String instanceIdPrefix) {
  private static final ConfigDef KNOWN = new ConfigDef()
      .define("canary.interval", Type.INT, NO_DEFAULT_VALUE, Range.atLeast(0), Importance.HIGH, "One partition in N is a canary")
      .define("canary.traffic", Type.STRING, "other", ValidString.in("canary", "other"), Importance.HIGH, "Whether this client is a canary")
      .define("canary.preserve.keys", Type.BOOLEAN, null, Importance.HIGH, "Whether keys keep their partition where possible")
      .define("canary.instance.id.prefix", Type.STRING, "canary", new NonEmptyString(), Importance.HIGH, "Marks canary members");

  static CanarySettings of(Map<String, ?> settings) {
    Map<String, Object> own = KNOWN.parse(settings);
    return new CanarySettings(
        (int) own.get("canary.interval"),
        own.get("canary.traffic").equals("canary"),
        (Boolean) own.get("canary.preserve.keys"),
        (String) own.get("canary.instance.id.prefix"));
  }
}
