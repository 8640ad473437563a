import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.security.JaasContext;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.kafka.common.utils.Utils;

/** Prints the security settings that Kafka's admin client reads from each properties file, or null if it rejects the file. */
final class ClientSettings {
  public static void main(String[] files) throws Exception {
    var json = new JsonMapper();
    for (String file : files) {
      Map<String, Object> settings;
      try {
        settings = read(new AdminClientConfig(Utils.loadProps(file)));
      } catch (RuntimeException rejected) {
        settings = null;
      }
      System.out.write(json.writeValueAsBytes(settings));
      System.out.println();
    }
  }

  private static Map<String, Object> read(AdminClientConfig config) {
    String protocol = SecurityProtocol.forName(config.getString("security.protocol")).name;
    Map<String, Object> settings = new HashMap<>();
    settings.put("security_protocol", protocol);
    settings.put("ssl_check_hostname", !config.getString("ssl.endpoint.identification.algorithm").isEmpty());
    if (protocol.startsWith("SASL")) {
      settings.put("sasl_mechanism", config.getString("sasl.mechanism"));
      try {
        var login = JaasContext.loadClientContext(config.values()).configurationEntries().get(0).getOptions();
        settings.put("sasl_plain_username", login.get("username"));
        settings.put("sasl_plain_password", login.get("password"));
      } catch (IllegalArgumentException malformed) {
        // The admin client parses the login later. There are no credentials to compare.
      }
    }
    return settings;
  }
}
