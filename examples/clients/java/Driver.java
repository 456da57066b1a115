import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.*;

/** The three workloads for kafka-clients, from 2.5 on. */
public class Driver {
  static final Map<String, String> ENV = System.getenv();
  static final String NAME = ENV.get("NAME");
  static final String ID_PREFIX = NAME + "." + System.currentTimeMillis() % 10_000_000 + ".";
  static final Random RANDOM = new Random(UUID.randomUUID().getLeastSignificantBits());
  static volatile boolean running = true;
  static int sends = 0;

  public static void main(String[] arguments) {
    sun.misc.Signal.handle(new sun.misc.Signal("TERM"), signal -> running = false);
    try {
      while (running) {
        switch (ENV.get("ROLE")) {
          case "producer" -> produce();
          case "consumer" -> consume();
          default -> copy();
        }
      }
    } catch (Throwable error) {
      error.printStackTrace();
      report(error instanceof TimeoutException ? "error" : "fatal", error, Objects.toString(error.getCause(), ""));
      System.exit(1);
    }
  }

  static void produce() throws InterruptedException {
    var producer = newProducer(false);
    while (running) {
      boolean burst = RANDOM.nextInt(25) == 0;
      boolean noise = burst && RANDOM.nextBoolean();
      for (int left = burst ? 60 : 1 + RANDOM.nextInt(3); left > 0; left--) {
        var padding = new byte[1000];
        if (noise) RANDOM.nextBytes(padding);
        var id = ID_PREFIX + sends++;
        report("send", id);
        send(producer, id, RANDOM.nextInt(3), padding);
      }
      if (RANDOM.nextInt(burst ? 2 : 50) == 0) {
        producer.flush();
        report("flushed");
      }
      if (RANDOM.nextInt(200) == 0) break;
      Thread.sleep(RANDOM.nextInt(200));
    }
    producer.close();
    report("closed");
  }

  static void consume() throws InterruptedException {
    var consumer = newConsumer();
    while (running) {
      try {
        var records = poll(consumer);
        if (records.isEmpty()) continue;
        var positions = positionsAfter(records);
        if (RANDOM.nextInt(20) == 0) disturb(consumer, records.iterator().next(), positions);
        if (!positions.isEmpty() && ENV.get("COMMIT").equals("sync")) {
          consumer.commitSync(positions);
          positions.forEach((partition, position) -> report("stored", partition, position.offset()));
        }
      } catch (RetriableException | CommitFailedException | RebalanceInProgressException error) {
        report("error", error);
      }
    }
    consumer.close();
  }

  static void copy() throws InterruptedException {
    var producer = newProducer(true);
    producer.initTransactions();
    var consumer = newConsumer();
    while (running) {
      var records = poll(consumer);
      try {
        while (!records.isEmpty() && !transact(records, consumer, producer)) abort(producer);
      } catch (TimeoutException error) {
        throw error; // the outcome is unknown, so an abort is not allowed
      } catch (KafkaException error) {
        report("error", error);
        abort(producer);
        // A new consumer starts at the committed offsets.
        consumer.close();
        consumer = newConsumer();
      }
    }
    consumer.close();
    producer.close();
    report("closed");
  }

  /** False if the transaction is to be aborted on purpose. */
  static boolean transact(
      ConsumerRecords<String, String> records, Consumer<String, String> consumer, Producer<String, byte[]> producer) {
    report("begin");
    producer.beginTransaction();
    for (var record : records) {
      var id = ID_PREFIX + sends++;
      report("copy", id, partitionOf(record), record.offset());
      send(producer, id, record.partition(), new byte[0]);
    }
    producer.sendOffsetsToTransaction(positionsAfter(records), consumer.groupMetadata());
    if (RANDOM.nextInt(8) == 0) return false;
    report("committing");
    producer.commitTransaction();
    report("committed");
    return true;
  }

  static void abort(Producer<String, byte[]> producer) {
    producer.abortTransaction();
    report("aborted");
  }

  static void send(Producer<String, byte[]> producer, String id, int partition, byte[] padding) {
    var value = (id + " " + new String(padding, ISO_8859_1)).getBytes(ISO_8859_1);
    producer.send(new ProducerRecord<>("out", partition, null, value), (stored, error) -> {
      if (error == null) report("acked", id, "out-" + partition, stored.offset());
      else report("failed", id, error);
    });
  }

  static ConsumerRecords<String, String> poll(Consumer<String, String> consumer) throws InterruptedException {
    Thread.sleep(50);
    var records = consumer.poll(Duration.ofMillis(Long.parseLong(ENV.get("POLL_MS"))));
    for (var record : records) report("record", record.value().split(" ")[0], partitionOf(record), record.offset());
    return records;
  }

  static void disturb(Consumer<String, String> consumer, ConsumerRecord<?, ?> record,
      Map<TopicPartition, OffsetAndMetadata> positions) throws InterruptedException {
    var partition = partitionOf(record);
    if (ENV.get("EXTRA").equals("seek")) {
      consumer.seek(partition, record.offset());
      report("seek", partition, record.offset());
      positions.remove(partition);
    } else if (ENV.get("EXTRA").equals("pause")) {
      consumer.pause(List.of(partition));
      Thread.sleep(RANDOM.nextInt(500));
      consumer.resume(consumer.paused());
    }
  }

  static TopicPartition partitionOf(ConsumerRecord<?, ?> record) {
    return new TopicPartition(record.topic(), record.partition());
  }

  static Map<TopicPartition, OffsetAndMetadata> positionsAfter(ConsumerRecords<String, String> records) {
    var positions = new HashMap<TopicPartition, OffsetAndMetadata>();
    for (var record : records)
      positions.put(partitionOf(record), new OffsetAndMetadata(record.offset() + 1, record.leaderEpoch(), ""));
    return positions;
  }

  static Map<String, Object> commonSettings() {
    return new HashMap<>(Map.of("bootstrap.servers", "localhost:9092,localhost:9093,localhost:9094",
        "client.id", NAME, "request.timeout.ms", 5000));
  }

  static Producer<String, byte[]> newProducer(boolean transactional) {
    var settings = commonSettings();
    settings.putAll(Map.of("enable.idempotence", true, "acks", "all",
        "linger.ms", ENV.get("LINGER_MS"), "compression.type", ENV.get("COMPRESSION")));
    if (transactional) settings.put("transactional.id", NAME);
    return new KafkaProducer<>(settings, new StringSerializer(), new ByteArraySerializer());
  }

  static Consumer<String, String> newConsumer() {
    var settings = commonSettings();
    settings.putAll(Map.of("group.id", "group", "isolation.level", "read_committed", "max.poll.records", 20,
        "auto.offset.reset", ENV.get("RESET"), "enable.auto.commit", ENV.get("COMMIT").equals("auto"),
        "auto.commit.interval.ms", 1000));
    if ("consumer".equals(ENV.get("PROTOCOL"))) {
      settings.put("group.protocol", "consumer");
    } else {
      var assignor = ENV.get("ASSIGNOR").equals("range") ? RangeAssignor.class : CooperativeStickyAssignor.class;
      settings.putAll(Map.of("session.timeout.ms", 6000, "heartbeat.interval.ms", 1000,
          "partition.assignment.strategy", assignor.getName()));
    }
    report("subscribed", "group", "in");
    if (ENV.get("COMMIT").equals("auto")) report("autocommits");
    var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
    consumer.subscribe(List.of("in"), new ConsumerRebalanceListener() {
      public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        for (var partition : partitions) report("assigned", partition);
      }

      public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        for (var partition : partitions) report("revoked", partition);
      }
    });
    return consumer;
  }

  static void report(Object... words) {
    var line = new StringBuilder("client:");
    for (var word : words) line.append(' ').append(word);
    System.out.print(line.toString().replace('\n', ' ') + "\n");
  }
}
