// Fails a real MySQL over under a real MySqlConnector, and prints what the connector reads afterwards.
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

public class MySqlFailover {
  private static final Pattern ROW = Pattern.compile("\"after\":\\{\"id\":\\d+,\"name\":\"(\\w+)\".*\"op\":\"(.)\"");
  private static String primary;
  private static String standby;

  static void sql(String port, String statements) throws Exception {
    var url = "jdbc:mysql://127.0.0.1:" + port + "/?user=root&allowMultiQueries=true";
    try (var connection = DriverManager.getConnection(url)) {
      connection.createStatement().execute(statements);
    }
  }

  /** Runs the connector until it has read the row with that name, or has failed. */
  static String capture(Path folder, String port, String snapshotMode, String last) throws Exception {
    var settings = new Properties();
    settings.load(new StringReader("""
        name=source
        connector.class=io.debezium.connector.mysql.MySqlConnector
        topic.prefix=cdc
        database.hostname=127.0.0.1
        database.port=%s
        database.user=root
        database.server.id=5400
        table.include.list=shop.items
        snapshot.mode=%s
        errors.max.retries=0
        offset.flush.interval.ms=0
        offset.storage.file.filename=%s/offsets
        schema.history.internal=io.debezium.storage.file.history.FileSchemaHistory
        schema.history.internal.file.filename=%3$s/history
        converter.schemas.enable=false
        """.formatted(port, snapshotMode, folder)));
    List<String> read = new CopyOnWriteArrayList<>();
    var ended = new Semaphore(0);
    var engine = DebeziumEngine.create(Json.class).using(settings).notifying(event -> {
      var row = ROW.matcher(String.valueOf(event.value()));
      if (!row.find()) return;
      read.add((row.group(2).equals("r") ? "snapshot:" : "") + row.group(1));
      if (row.group(1).equals(last)) ended.release();
    }).using((succeeded, message, error) -> {
      if (!succeeded) read.add("fails");
      ended.release();
    }).build();
    Thread.startVirtualThread(engine);
    if (!ended.tryAcquire(2, TimeUnit.MINUTES)) read.add("stalls");
    Thread.sleep(2000); // The offset is stored after the handler.
    if (!read.contains("fails")) engine.close();
    return String.join(" ", read);
  }

  static void play(String name, String snapshotMode, String before, boolean purges) throws Exception {
    for (var port : List.of(standby, primary)) {
      sql(port, "STOP REPLICA; RESET REPLICA ALL; DROP DATABASE IF EXISTS shop; RESET BINARY LOGS AND GTIDS");
    }
    sql(primary, "CREATE DATABASE shop; CREATE TABLE shop.items (id INT PRIMARY KEY, name TEXT);"
        + "INSERT INTO shop.items VALUES (1, 'first')");
    sql(standby, "CHANGE REPLICATION SOURCE TO SOURCE_HOST='127.0.0.1', SOURCE_PORT=" + primary
        + ", SOURCE_USER='root', SOURCE_AUTO_POSITION=1; START REPLICA");
    var folder = Files.createTempDirectory("mysql-failover");
    capture(folder, primary, snapshotMode, "first");
    sql(standby, before);
    sql(primary, "ALTER TABLE shop.items ADD size INT; INSERT INTO shop.items (id, name) VALUES (2, 'second')");
    capture(folder, primary, snapshotMode, "second");
    sql(standby, "STOP REPLICA; RESET REPLICA ALL");
    if (purges) sql(standby, "FLUSH BINARY LOGS; DO SLEEP(1); PURGE BINARY LOGS TO 'standby.000002'");
    sql(standby, "INSERT INTO shop.items (id, name) VALUES (100, 'late')");
    System.out.printf("%s, %s: %s%n", name, snapshotMode, capture(folder, standby, snapshotMode, "late"));
  }

  public static void main(String[] ports) throws Exception {
    primary = ports[0];
    standby = ports[1];
    var errant = "INSERT INTO shop.items VALUES (50, 'errant')";
    play("a complete standby", "initial", "DO 1", false);
    play("an errant transaction", "initial", errant, false);
    play("read transactions are purged", "initial", "DO 1", true);
    for (var mode : List.of("initial", "when_needed")) {
      play("the standby lacks read transactions", mode, "STOP REPLICA", false);
      play("an errant transaction is purged", mode, errant, true);
    }
    System.exit(0);
  }
}
