// Calls the transformations and settings of several Debezium releases, each in its own class loader.
// An answer is printed for the first release, and for each that differs from the one before.
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.transforms.Transformation;

public class Releases {
  interface Question {
    String ask(ClassLoader release) throws Exception;
  }

  static final Map<String, ClassLoader> releases = new LinkedHashMap<>();
  static final Map<String, String> schemas = new HashMap<>();
  static final Map<String, String> events = new LinkedHashMap<>();
  static final JsonConverter reader = converter(true);
  static final JsonConverter writer = converter(false);

  public static void main(String[] arguments) throws Exception {
    for (String line : Files.readAllLines(Path.of(arguments[0]))) {
      String[] words = line.split(" ");
      switch (words[0]) {
        case "releases" -> {
          for (int at = 1; at < words.length; at++)
            releases.put(words[at], load(new File(arguments[1], words[at])));
        }
        case "schema" -> schemas.put(words[1], words[2]);
        case "event" -> events.put(words[1], words[2]);
        case "transform" -> {
          System.out.println("> " + line);
          events.forEach((name, event) -> print(name, release -> transformed(release, words, event)));
        }
        case "snapshot.mode" -> {
          System.out.println("> " + line);
          for (String mode : words[2].split(",")) print(mode, release -> parsed(release, words[1], mode));
        }
        default -> {}
      }
    }
  }

  static ClassLoader load(File folder) throws Exception {
    List<URL> jars = new ArrayList<>();
    for (File jar : folder.listFiles()) jars.add(jar.toURI().toURL());
    return new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getSystemClassLoader());
  }

  static void print(String name, Question question) {
    String before = "";
    for (var release : releases.entrySet()) {
      Thread.currentThread().setContextClassLoader(release.getValue());
      try {
        String answer = question.ask(release.getValue());
        if (!answer.equals(before)) System.out.println(name + " " + release.getKey() + ": " + answer);
        before = answer;
      } catch (Exception failure) {
        throw new IllegalStateException(name + " on " + release.getKey(), failure);
      }
    }
  }

  static String parsed(ClassLoader release, String connector, String mode) throws Exception {
    Class<?> configuration = release.loadClass("io.debezium.config.Configuration");
    Object field = release.loadClass(connector + "Config").getField("SNAPSHOT_MODE").get(null);
    Object config = configuration.getMethod("from", Map.class).invoke(null, Map.of("snapshot.mode", mode));
    java.util.function.Consumer<String> ignore = problem -> {};
    var validate = configuration.getMethod("validateAndRecord", Iterable.class, java.util.function.Consumer.class);
    return (Boolean) validate.invoke(config, List.of(field), ignore) ? "accepted" : "refused";
  }

  @SuppressWarnings("unchecked")
  static String transformed(ClassLoader release, String[] words, String event) throws Exception {
    var transformation = (Transformation<SourceRecord>)
        release.loadClass("io.debezium.transforms." + words[1]).getConstructor().newInstance();
    Map<String, String> settings = new HashMap<>();
    for (int at = 2; at < words.length; at++) settings.put(words[at].split("=")[0], words[at].split("=")[1]);
    try {
      transformation.configure(settings);
    } catch (RuntimeException refusal) {
      return "refused";
    }
    SchemaAndValue key = read("key", "{\"id\":1}");
    SchemaAndValue value = event.equals("null") ? SchemaAndValue.NULL : read("value", event);
    var given = new SourceRecord(null, null, "s.d.t", key.schema(), key.value(), value.schema(), value.value());
    SourceRecord record;
    try {
      record = transformation.apply(given);
    } catch (RuntimeException failure) {
      return "fails";
    }
    if (record == null) return "dropped";
    String text = written(record.valueSchema(), record.value());
    if (record.value() != null && text.equals(written(value.schema(), value.value()))) text = "same";
    for (var header : record.headers()) text += " " + header.key() + "=" + header.value();
    return record.topic() + " " + written(record.keySchema(), record.key()) + " " + text;
  }

  static JsonConverter converter(boolean hasSchemas) {
    var converter = new JsonConverter();
    converter.configure(Map.of("schemas.enable", hasSchemas, "replace.null.with.default", false), false);
    return converter;
  }

  static SchemaAndValue read(String schema, String payload) {
    String json = "{\"schema\":" + schemas.get(schema) + ",\"payload\":" + payload + "}";
    return reader.toConnectData("t", json.getBytes(StandardCharsets.UTF_8));
  }

  // A null with a schema is no tombstone: the converter writes the text null for it.
  static String written(Schema schema, Object value) {
    byte[] bytes = writer.fromConnectData("t", schema, value);
    return bytes == null ? "tombstone" : new String(bytes, StandardCharsets.UTF_8);
  }
}
