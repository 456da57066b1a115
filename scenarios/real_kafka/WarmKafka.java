// Starts a Kafka server in a JVM that has run Kafka before; see harness/programs/warm_start.h.
// `logquake setup` compiles it against the installed release.
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.server.metrics.KafkaYammerMetrics;

public final class WarmKafka {
  private static final String SETTINGS = """
      controller.quorum.voters=1@localhost:19000
      controller.listener.names=CONTROLLER
      log.cleaner.dedupe.buffer.size=4194304
      group.initial.rebalance.delay.ms=0
      offsets.topic.num.partitions=2
      offsets.topic.replication.factor=2
      transaction.state.log.num.partitions=2
      transaction.state.log.replication.factor=2
      """;

  public static void main(String[] arguments) throws Exception {
    warmUp();
    System.gc();
    System.out.println("ready to be copied");
    Path file = Path.of("/run/relaunch-environment");
    while (!Files.exists(file)) Thread.sleep(1000);

    Map<String, String> environment = new HashMap<>();
    for (String variable : Files.readString(file).split("\0")) {
      String[] parts = variable.split("=", 2);
      environment.put(parts[0], parts[1]);
    }
    // Otherwise all copies would draw the same back-offs.
    var seeder = ThreadLocalRandom.class.getDeclaredField("seeder");
    seeder.setAccessible(true);
    ((AtomicLong) seeder.get(null)).set(new SecureRandom().nextLong());
    try {
      launch(environment);
    } catch (Exception failure) {
      System.err.print("ERROR ");
      failure.printStackTrace();
      System.exit(1);
    }
  }

  /** Does what the shell script in plan/launches.cc does. */
  private static void launch(Map<String, String> environment) throws Exception {
    Path config = Files.writeString(Path.of("/tmp/server.properties"), environment.get("SERVER_PROPERTIES"));
    if (!Files.exists(Path.of("/data/logs/meta.properties"))) {
      format(config, Files.exists(Path.of("kafka-3")) ? "" : environment.get("FEATURES"));
      try (var files = Files.walk(Path.of("/data"))) {
        for (Path each : files.toList()) {
          try (var channel = FileChannel.open(each)) {
            channel.force(true);
          }
        }
      }
    }
    kafka.Kafka.main(new String[] {config.toString()});
  }

  private static void format(Path config, String features) throws ReflectiveOperationException {
    var out = System.out;
    System.setOut(new java.io.PrintStream(java.io.OutputStream.nullOutputStream()));
    // Scala's wrapper of Exit throws an AssertionError if this returns.
    InvocationHandler onExit = (proxy, method, codeAndMessage) -> {
      if (codeAndMessage[0].equals(0)) throw new Formatted();
      throw new IllegalStateException("cannot format the log directories: " + codeAndMessage[1]);
    };
    Class<?> exit = exitClass();
    Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
    exit.getMethod("setExitProcedure", procedure)
        .invoke(null, Proxy.newProxyInstance(exit.getClassLoader(), new Class<?>[] {procedure}, onExit));
    try {
      kafka.tools.StorageTool.main(
          ("format --cluster-id bG9ncXVha2UtY2x1c3RlcQ --config " + config + " " + features).split(" "));
    } catch (Formatted expected) {
      // The tool ends by exiting.
    } finally {
      exit.getMethod("resetExitProcedure").invoke(null);
      System.setOut(out);
    }
  }

  private static Class<?> exitClass() throws ClassNotFoundException {
    try {
      return Class.forName("org.apache.kafka.common.utils.internals.Exit");
    } catch (ClassNotFoundException beforeKafka44) {
      return Class.forName("org.apache.kafka.common.utils.Exit");
    }
  }

  private static final class Formatted extends Error {}

  /** Replicates transactions between two servers, and restarts one of them. */
  private static void warmUp() throws Exception {
    var first = start(1, "broker,controller", ",CONTROLLER://localhost:19000");
    var second = start(2, "broker", "");
    Map<String, Object> client = Map.of("bootstrap.servers", "localhost:19001", "transactional.id", "warm",
        "group.id", "warm", "auto.offset.reset", "earliest", "isolation.level", "read_committed");
    try (var admin = Admin.create(client);
        var producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
        var consumer = new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
      admin.createTopics(List.of(new NewTopic("warm", 2, (short) 2))).all().get();
      consumer.subscribe(List.of("warm"));
      producer.initTransactions();
      for (int round = 0; round < 40; round++) {
        producer.beginTransaction();
        producer.send(new ProducerRecord<>("warm", round % 2, "key", "value"));
        producer.commitTransaction();
        consumer.poll(Duration.ofSeconds(1));
        consumer.commitSync();
      }
      admin.describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, "warm"))).all().get();
      admin.describeMetadataQuorum().quorumInfo().get();
    }
    stop(second);
    Files.deleteIfExists(Path.of("/dev/shm/2/.kafka_cleanshutdown"));
    stop(start(2, "broker", ""));
    stop(first);
    var metrics = KafkaYammerMetrics.defaultRegistry();
    for (var name : new ArrayList<>(metrics.allMetrics().keySet())) metrics.removeMetric(name);
  }

  private static KafkaRaftServer start(int id, String roles, String moreListeners) throws Exception {
    Path config = Path.of("/dev/shm/" + id + ".properties");
    if (!Files.exists(config)) {
      Files.writeString(config, SETTINGS + "node.id=" + id + "\nprocess.roles=" + roles + "\nlog.dirs=/dev/shm/" + id
          + "\nlisteners=PLAINTEXT://localhost:1900" + id + moreListeners);
      format(config, "");
    }
    var server = new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(config.toString()), false), Time.SYSTEM);
    server.startup();
    return server;
  }

  private static void stop(KafkaRaftServer server) {
    server.shutdown();
    server.awaitShutdown();
  }
}
