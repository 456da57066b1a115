// Sends each record of a file through each of its chains of transformations, by Kafka's own classes,
// and prints what has changed. No broker is needed for that.
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.storage.SimpleHeaderConverter;
import org.apache.kafka.connect.transforms.Transformation;
import org.apache.kafka.connect.transforms.predicates.Predicate;

public class Transforms {
  static final JsonConverter json = new JsonConverter();

  static SchemaAndValue read(String text) {
    return json.toConnectData("t", text.equals("null") ? null : text.getBytes(StandardCharsets.UTF_8));
  }

  static SinkRecord record(String[] words) {
    var key = read(words[3]);
    var value = read(words[4]);
    var made = new SinkRecord(words[2], 2, key.schema(), key.value(), value.schema(), value.value(), 7,
        1720064038123L, TimestampType.CREATE_TIME);
    made.headers().addString("seen", "yes");
    return made;
  }

  /// The order of a hash table is nothing that a sink would show.
  static Object sorted(Object value) {
    if (!(value instanceof Map<?, ?> map))
      return value;
    var made = new TreeMap<Object, Object>();
    map.forEach((name, each) -> made.put(name, sorted(each)));
    return made;
  }

  static String text(Schema schema, Object value) {
    var bytes = json.fromConnectData("t", schema, sorted(value));
    return bytes == null ? "null" : new String(bytes, StandardCharsets.UTF_8);
  }

  static List<String> parts(SinkRecord record) {
    var headers = new ArrayList<String>();
    for (var header : record.headers()) {
      var bytes = new SimpleHeaderConverter().fromConnectHeader("t", "", header.schema(), header.value());
      headers.add(header.key() + "=" + (bytes == null ? null : new String(bytes, StandardCharsets.UTF_8)));
    }
    return List.of("topic " + record.topic(), "key " + text(record.keySchema(), record.key()),
        "value " + text(record.valueSchema(), record.value()), "headers " + headers);
  }

  static Object made(String name) throws Exception {
    return Class.forName("org.apache.kafka.connect.transforms." + name).getConstructor().newInstance();
  }

  @SuppressWarnings("unchecked")
  static SinkRecord apply(String chain, SinkRecord record) throws Exception {
    boolean meets = true;
    for (var link : chain.split(" \\| ")) {
      var words = link.split(" ", 2);
      var settings = new HashMap<String, String>();
      for (var setting : words.length == 1 ? new String[0] : words[1].split(" ; "))
        settings.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
      if (words[0].matches("(if|unless).*")) {
        var predicate = (Predicate<SinkRecord>) made(words[0].replaceFirst("if|unless", "predicates."));
        predicate.configure(settings);
        meets = predicate.test(record) == words[0].startsWith("if");
        continue;
      }
      var transformation = (Transformation<SinkRecord>) made(words[0]);
      transformation.configure(settings);
      if (meets)
        record = transformation.apply(record);
      if (record == null)
        return null;
      meets = true;
    }
    return record;
  }

  static String outcome(String chain, String[] words) {
    try {
      var after = apply(chain, record(words));
      if (after == null)
        return "dropped";
      var changed = new ArrayList<>(parts(after));
      changed.removeAll(parts(record(words)));
      return changed.isEmpty() ? "same" : String.join(" ", changed);
    } catch (Exception failure) {
      return failure.toString();
    }
  }

  public static void main(String[] given) throws Exception {
    json.configure(Map.of(), false);
    var records = new LinkedHashMap<String, String[]>();
    boolean hasChains = false;
    for (var line : Files.readAllLines(Path.of(given[0]))) {
      if (line.isEmpty() || line.startsWith("#"))
        continue;
      if (line.startsWith("record ")) {
        if (hasChains)
          records.clear();
        hasChains = false;
        records.put(line.split(" ")[1], line.split(" ", 5));
        continue;
      }
      hasChains = true;
      System.out.println("> " + line);
      records.forEach((name, words) -> System.out.println(name + ": " + outcome(line, words)));
    }
  }
}
