// Prints what a running broker and the clients of its release offer, one fact on each line.
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;

public class Release {
  /** Sends ApiVersions 0, because the admin client does not show the ranges. */
  static void printApis(int port) throws Exception {
    try (var socket = new Socket("127.0.0.1", port)) {
      var request = new DataOutputStream(socket.getOutputStream());
      request.writeInt(10);
      request.writeShort(18);
      request.writeShort(0);
      request.writeInt(1);
      request.writeShort(0);
      var response = new DataInputStream(socket.getInputStream());
      response.skipNBytes(10);
      for (int left = response.readInt(); left > 0; left--) {
        System.out.printf("api %d %d..%d%n", response.readShort(), response.readShort(), response.readShort());
      }
    }
  }

  static void printDefaults(String client, ConfigDef definition) {
    new TreeMap<>(definition.defaultValues()).forEach((name, value) -> System.out.printf("%s %s %s%n", client, name, value));
  }

  public static void main(String[] arguments) throws Exception {
    try (var admin = Admin.create(Map.of("bootstrap.servers", "127.0.0.1:" + arguments[0]))) {
      new TreeMap<>(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
          .forEach((name, level) -> System.out.printf("feature %s %d%n", name, level.maxVersionLevel()));
      var broker = new ConfigResource(ConfigResource.Type.BROKER, "1");
      admin.describeConfigs(List.of(broker)).all().get().get(broker).entries().stream()
          .filter(ConfigEntry::isDefault).map(each -> "broker " + each.name() + " " + each.value())
          .sorted().forEach(System.out::println);
    }
    printApis(Integer.parseInt(arguments[0]));
    printDefaults("producer", ProducerConfig.configDef());
    printDefaults("consumer", ConsumerConfig.configDef());
  }
}
