import java.nio.file.*;
import java.sql.*;
import java.util.*;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.source.*;
import org.apache.kafka.connect.storage.OffsetStorageReader;
import org.apache.kafka.connect.transforms.Transformation;

/**
 * Runs a task of Debezium's connector against a server on loopback, as the lines of a file say, and prints its records.
 * "== NAME" begins with an empty server; "set KEY=VALUE", "sql STATEMENT", "start", "take N" (records), "fails" (prints
 * why), "stop" (it will go on behind the last record taken), "forget" (the schema history). After "sink KEY=VALUE"
 * what is taken goes to Debezium's JDBC sink instead of being printed, in one batch; "show QUERY" prints rows.
 */
public class Changes {
  static final com.fasterxml.jackson.databind.ObjectMapper JSON = new com.fasterxml.jackson.databind.ObjectMapper();
  static Map<String, String> config;
  static Map<String, ?> offset;
  static Map<String, String> sink;
  static SourceTask task;
  static Transformation<SourceRecord> unwrap;
  static final Deque<SourceRecord> polled = new ArrayDeque<>();
  static final Set<String> schemas = new HashSet<>();

  public static void main(String[] arguments) throws Exception {
    Thread.setDefaultUncaughtExceptionHandler((thread, error) -> { error.printStackTrace(); System.exit(1); });
    Path history = Files.createTempDirectory("history").resolve("file");
    Statement sql = null;
    for (String line : Files.readAllLines(Path.of(arguments[1]))) {
      if (line.isBlank() || line.startsWith("#")) continue;
      String deed = line.split(" ")[0], rest = line.substring(deed.length()).trim();
      System.out.println(line);
      switch (deed) {
        case "==" -> {
          stop();
          sql = DriverManager.getConnection("jdbc:mariadb://127.0.0.1:" + arguments[0] + "/?user=root").createStatement();
          for (String each : List.of("drop database if exists shop", "create or replace database copy", "reset master", "set timestamp = 1720064038",
                                     "set sql_mode = default", "create database shop", "use shop")) sql.execute(each);
          config = new HashMap<>(Map.of("name", "cdc", "database.hostname", "127.0.0.1", "database.port", arguments[0],
              "database.user", "root", "database.server.id", "7", "database.ssl.mode", "disabled", "topic.prefix", "cdc",
              "database.include.list", "shop", "schema.history.internal", "io.debezium.storage.file.history.FileSchemaHistory",
              "schema.history.internal.file.filename", history.toString()));
          config.putAll(Map.of("connector.class", "io.debezium.connector.mariadb.MariaDbConnector", "poll.interval.ms", "20"));
          offset = null;
          sink = new HashMap<>();
          schemas.clear();
          Files.deleteIfExists(history);
        }
        case "set" -> config.put(rest.substring(0, rest.indexOf('=')), rest.substring(rest.indexOf('=') + 1));
        case "sql" -> sql.execute(rest);
        case "start" -> start();
        case "sink" -> sink.put(rest.substring(0, rest.indexOf('=')), rest.substring(rest.indexOf('=') + 1));
        case "show" -> { try { show(sql.executeQuery(rest)); } catch (SQLException error) { tell(error); } }
        case "take" -> {
          if (!sink.isEmpty()) put(Integer.parseInt(rest), arguments[0]);
          else for (int left = Integer.parseInt(rest); left > 0; --left) print(next());
        }
        case "fails" -> fail();
        case "stop" -> stop();
        case "forget" -> Files.delete(history);
        default -> throw new IllegalArgumentException(line);
      }
    }
    stop();
    System.exit(0);
  }

  static void start() throws Exception {
    task = (SourceTask) Class.forName(config.get("connector.class") + "Task").getConstructor().newInstance();
    task.initialize(new SourceTaskContext() {
      public Map<String, String> configs() { return config; }
      public OffsetStorageReader offsetStorageReader() {
        return new OffsetStorageReader() {
          public <T> Map<String, Object> offset(Map<String, T> partition) { return offset == null ? null : new HashMap<>(offset); }
          public <T> Map<Map<String, T>, Map<String, Object>> offsets(Collection<Map<String, T>> partitions) {
            var all = new HashMap<Map<String, T>, Map<String, Object>>();
            for (var partition : partitions) all.put(partition, offset(partition));
            return all;
          }
        };
      }
    });
    unwrap = null;
    if (config.containsKey("transforms")) {
      var own = new HashMap<String, String>();
      config.forEach((key, value) -> own.put(key.replace("transforms.unwrap.", ""), value));
      unwrap = (Transformation<SourceRecord>) Class.forName(own.get("type")).getConstructor().newInstance();
      unwrap.configure(own);
    }
    try {
      task.start(config);
    } catch (RuntimeException error) {
      tell(error);
    }
  }

  static void stop() {
    if (task != null) task.stop();
    task = null;
    polled.clear();
  }

  static SourceRecord next() throws Exception {
    for (long end = System.nanoTime() + 8_000_000_000L; polled.isEmpty() && System.nanoTime() < end;)
      polled.addAll(Objects.requireNonNullElse(task.poll(), List.of()));
    return polled.poll();
  }

  static void put(int count, String port) throws Exception {
    var batch = new ArrayList<SinkRecord>();
    var converter = new JsonConverter();
    converter.configure(Map.of("schemas.enable", "true"), false);
    for (int at = 0; at < count; ++at) {
      SourceRecord read = next();
      offset = read.sourceOffset();
      SourceRecord record = unwrap == null ? read : unwrap.apply(read);
      if (record == null) continue;
      var key = converter.toConnectData("", converter.fromConnectData("", record.keySchema(), record.key()));
      var value = converter.toConnectData("", converter.fromConnectData("", record.valueSchema(), record.value()));
      batch.add(new SinkRecord(record.topic(), 0, key.schema(), key.value(), value.schema(), value.value(), at));
    }
    var own = new HashMap<>(sink);
    own.putAll(Map.of("connection.url", "jdbc:mariadb://127.0.0.1:" + port + "/copy", "connection.username", "sink",
                      "connection.password", "sink"));
    var writer = new io.debezium.connector.jdbc.JdbcSinkConnectorTask();
    try {
      writer.start(own);
      writer.put(batch);
      writer.put(List.of());  // a failure is thrown by the next call
    } catch (RuntimeException error) {
      tell(error);
    }
    writer.stop();
  }

  static void show(ResultSet rows) throws Exception {
    while (rows.next()) {
      var values = new ArrayList<String>();
      for (int at = 1; at <= rows.getMetaData().getColumnCount(); ++at) values.add(Objects.toString(rows.getString(at), "NULL"));
      System.out.println("  " + String.join("|", values).replaceAll("\\n *", " "));
    }
  }

  static void fail() throws Exception {
    try {
      print(next());
    } catch (RuntimeException error) {
      tell(error);
    }
  }

  static void tell(Throwable error) {
    while (error.getCause() != null) error = error.getCause();
    System.out.println("  failed " + error.getMessage().lines().findFirst().orElse("").replaceAll("\\(conn=\\d+\\) ", ""));
  }

  static void print(SourceRecord read) throws Exception {
    if (read == null) { System.out.println("  nothing"); return; }
    offset = read.sourceOffset();
    SourceRecord record = unwrap == null ? read : unwrap.apply(read);
    if (record == null) { System.out.println("  dropped"); return; }
    var headers = new ArrayList<String>();
    for (var header : record.headers())
      headers.add(header.key() + "=" + org.apache.kafka.connect.data.Values.convertToString(header.schema(), header.value()));
    String key = json(record.keySchema(), record.key()), value = json(record.valueSchema(), record.value());
    String text = String.join(" ", record.topic(), JSON.writeValueAsString(new TreeMap<>(offset)), headers.toString(), key, value);
    // What the connector's own clock and chance say is left out, and the keys that it keeps as Java's serialized objects.
    text = text.replaceAll("[0-9a-f-]{36}-(open|close)", "-$1").replaceAll("[0-9T:.-]{29}Z", "")
               .replaceAll("(_(maximum|primary)_key\":\")[^\"]*", "$1");
    System.out.println("  " + text.replaceAll("\"(ts_[a-z]+)\":(?!1720064038)\\d+", "\"$1\":0"));
  }

  /** The payload; its schema is printed before, when it is new. */
  static String json(org.apache.kafka.connect.data.Schema schema, Object value) throws Exception {
    var converter = new JsonConverter();
    converter.configure(Map.of("schemas.enable", "true"), false);
    byte[] bytes = converter.fromConnectData("", schema, value);
    if (bytes == null) return "null";
    String text = new String(bytes, "UTF-8");
    int payload = text.indexOf(",\"payload\":");
    if (schemas.add(text.substring(10, payload))) System.out.println("  schema " + text.substring(10, payload));
    return text.substring(payload + 11, text.length() - 1);
  }
}
