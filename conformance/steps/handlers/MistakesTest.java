import java.net.InetAddress;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.HashMap;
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
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A handler with the mistake that $BUG names. test_java.py and benchmarks/handlers run this file. */
class MistakesTest {
  static final String BUG = System.getenv("BUG");

  static KafkaConsumer<String, String> consumerOf(Addresses platform) {
    var consumer = new KafkaConsumer<>(Map.of("bootstrap.servers", platform.bootstrapServers(), "group.id", "billing",
        "enable.auto.commit", false, "auto.offset.reset", "earliest", "session.timeout.ms", 10000),
        new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("payments"));
    return consumer;
  }

  static class Billing implements Handler {
    @Override
    public void run(Addresses platform) throws Exception {
      var consumer = consumerOf(platform);
      var database = DriverManager.getConnection(platform.jdbcUrl(), platform.username(), platform.password());
      database.setAutoCommit(false);
      for (var sql = database.createStatement(); ; ) {
        var records = consumer.poll(Duration.ofMinutes(1));
        if (BUG.equals("commit-first")) consumer.commitSync();
        for (var record : records) {
          System.out.println("billing " + record.key());
          int added = sql.executeUpdate("insert into seen values (" + record.key() + ") on conflict do nothing");
          if (BUG.equals("own-transaction")) database.commit();
          if (added > 0 || BUG.equals("no-deduplication")) sql.executeUpdate("insert into ledger(id) values (" + record.key() + ")");
          database.commit();
        }
        if (!BUG.equals("commit-first")) consumer.commitSync();
      }
    }
  }

  static class Receipts implements Handler {
    static KafkaProducer<String, String> producerOf(Addresses platform, Map<String, Object> more) {
      Map<String, Object> settings = new HashMap<>(more);
      settings.put("bootstrap.servers", platform.bootstrapServers());
      return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    @Override
    public void run(Addresses platform) throws Exception {
      var consumer = consumerOf(platform);
      var producer = producerOf(platform,
          Map.of("transactional.id", InetAddress.getLocalHost().getHostName(), "transaction.timeout.ms", 10000));
      var sender = BUG.equals("plain-send") ? producerOf(platform, Map.of()) : producer;
      producer.initTransactions();
      while (true) {
        var records = consumer.poll(Duration.ofMinutes(1));
        if (records.isEmpty()) continue;
        producer.beginTransaction();
        for (var record : records) sender.send(new ProducerRecord<>("receipts", record.value())).get();
        producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
        producer.commitTransaction();
      }
    }
  }

  static Scenario scenario() {
    return BUG.endsWith("-send")
        ? Scenario.named("receipts.toml").handler(Receipts.class, 2, Map.of("BUG", BUG))
        : Scenario.named("billing.toml").handler(Billing.class, 2, Map.of("BUG", BUG));
  }

  @Provide
  Arbitrary<List<String>> steps() {
    return Steps.sequences(scenario());
  }

  @Property(seed = "1", shrinking = ShrinkingMode.OFF)
  void handlesOnce(@ForAll("steps") List<String> steps) {
    try (SteppedRun run = scenario().start()) {
      steps.forEach(run::step);
      if ("no".equals(System.getenv("SHRINK")) && run.finish().name().equals("violated")) throw new AssertionError(run.finish());
      Steps.check(run, "Mistake");
    }
  }
}
