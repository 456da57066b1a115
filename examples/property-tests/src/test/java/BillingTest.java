import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import logquake.Addresses;
import logquake.Handler;
import logquake.Scenario;
import logquake.SteppedRun;
import logquake.Steps;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

class BillingTest {
  static class Billing implements Handler {
    public void run(Addresses platform) throws Exception {
      var database = DriverManager.getConnection(platform.jdbcUrl(), platform.username(), platform.password());
      database.setAutoCommit(false);
      var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", platform.bootstrapServers(), "group.id", "billing",
          "enable.auto.commit", false, "auto.offset.reset", "earliest", "session.timeout.ms", 10000),
          new StringDeserializer(), new StringDeserializer());
      consumer.subscribe(List.of("payments"));
      for (var sql = database.createStatement(); ; ) {
        var records = consumer.poll(Duration.ofMinutes(1));
        for (var record : records) {
          int id = Integer.parseInt(record.key());
          if (sql.executeUpdate("insert into seen values (" + id + ") on conflict do nothing") == 0) continue;
          sql.executeUpdate("insert into ledger(id) values (" + id + ")");
        }
        database.commit();
        consumer.commitSync();
      }
    }
  }

  static final Scenario BILLING = Scenario.named("billing.toml").handler(Billing.class);

  @Provide Arbitrary<List<String>> steps() { return Steps.sequences(BILLING); }

  @Property(tries = 20, shrinking = ShrinkingMode.OFF)
  void billsOnce(@ForAll("steps") List<String> steps) {
    try (SteppedRun run = BILLING.start()) {
      steps.forEach(run::step);
      Steps.check(run, "billsOnce");
    }
  }
}
