// Drives the Java client. README.md has the protocol.
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

public class ClientDriver {
  private final List<byte[]> arguments = new ArrayList<>();
  private PrintStream replies;
  private KafkaProducer<byte[], byte[]> producer;
  private KafkaConsumer<byte[], byte[]> consumer;
  private Object sharer;
  private final Map<String, ConsumerRecord<?, ?>> shared = new HashMap<>();  // of its last poll

  void say(String verb, Object... words) {
    var line = new StringBuilder(verb);
    for (Object word : words) {
      byte[] bytes = word == null || word instanceof byte[] ? (byte[]) word : word.toString().getBytes(UTF_8);
      line.append(' ').append(bytes == null ? "-" : Base64.getEncoder().encodeToString(bytes));
    }
    replies.print(line.append('\n'));
  }

  void deliver(ConsumerRecord<byte[], byte[]> record) {
    say("record", record.topic(), record.partition(), record.offset(), record.key(), record.value());
  }

  static Throwable causeOf(Throwable error) {
    return error instanceof ApiException || error.getCause() == null ? error : causeOf(error.getCause());
  }

  static short codeOf(Throwable error) {
    return Errors.forException(causeOf(error)).code();
  }

  String text(int at) {
    return new String(arguments.get(at), UTF_8);
  }

  Map<String, Object> settings(int first) {
    Map<String, Object> settings = new HashMap<>(Map.of(
        "key.serializer", ByteArraySerializer.class, "value.serializer", ByteArraySerializer.class,
        "key.deserializer", ByteArrayDeserializer.class, "value.deserializer", ByteArrayDeserializer.class));
    for (int at = first; at < arguments.size(); at += 2) settings.put(text(at), text(at + 1));
    return settings;
  }

  Map<TopicPartition, OffsetAndMetadata> offsets() {
    Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
    for (int at = 0; at < arguments.size(); at += 3) {
      var partition = new TopicPartition(text(at), Integer.parseInt(text(at + 1)));
      offsets.put(partition, new OffsetAndMetadata(Long.parseLong(text(at + 2))));
    }
    return offsets;
  }

  void send(ProducerRecord<byte[], byte[]> record, Callback callback) {
    producer.send(record, callback);
  }

  private void send() {
    String number = text(0);
    var record = new ProducerRecord<>(text(1), arguments.get(2), arguments.get(3));
    for (int at = 4; at < arguments.size(); at += 2) record.headers().add(text(at), arguments.get(at + 1));
    send(record, (stored, error) -> {
      if (error == null) {
        say("acked", number, stored.partition(), stored.offset());
      } else {
        say("failed", number, codeOf(error), error.getMessage());
      }
    });
  }

  /** This uses reflection, because the driver must also compile against releases without share groups. */
  private void share(String verb) throws ReflectiveOperationException {
    var type = Class.forName("org.apache.kafka.clients.consumer.KafkaShareConsumer");
    switch (verb) {
      case "share-consumer" -> {
        sharer = type.getConstructor(Map.class).newInstance(settings(1));
        type.getMethod("subscribe", Collection.class).invoke(sharer, List.of(text(0).split(",")));
      }
      case "share-poll" -> {
        var records = type.getMethod("poll", Duration.class).invoke(sharer, Duration.ofMillis(Long.parseLong(text(0))));
        shared.clear();
        for (var each : (Iterable<?>) records) {
          var record = (ConsumerRecord<?, ?>) each;
          var deliveries = (Optional<?>) ConsumerRecord.class.getMethod("deliveryCount").invoke(record);
          shared.put(record.topic() + " " + record.partition() + " " + record.offset(), record);
          say("share-record", record.topic(), record.partition(), record.offset(), record.key(), record.value(),
              record.leaderEpoch().orElse(-1), deliveries.orElseThrow());
        }
      }
      case "share-acknowledge" -> {
        var kinds = Class.forName("org.apache.kafka.clients.consumer.AcknowledgeType");
        var kind = kinds.getMethod("forId", byte.class).invoke(null, Byte.parseByte(text(3)));
        type.getMethod("acknowledge", ConsumerRecord.class, kinds)
            .invoke(sharer, shared.get(text(0) + " " + text(1) + " " + text(2)), kind);
      }
      case "share-commit" -> {
        for (var result : ((Map<?, ?>) type.getMethod("commitSync").invoke(sharer)).values()) {
          if (((Optional<?>) result).orElse(null) instanceof RuntimeException error) throw error;
        }
      }
      case "share-close" -> type.getMethod("close").invoke(sharer);
      default -> throw new IllegalArgumentException(verb);
    }
  }

  /** Returns the arguments of the reply. */
  Object[] execute(String verb) throws InterruptedException {
    switch (verb) {
      case "producer" -> producer = new KafkaProducer<>(settings(0));
      case "send" -> send();
      case "init" -> producer.initTransactions();
      case "begin" -> producer.beginTransaction();
      case "send-offsets" -> producer.sendOffsetsToTransaction(offsets(), consumer.groupMetadata());
      case "commit-transaction" -> producer.commitTransaction();
      case "abort-transaction" -> producer.abortTransaction();
      case "close-producer" -> producer.close(Duration.ofSeconds(30));
      case "consumer" -> (consumer = new KafkaConsumer<>(settings(1))).subscribe(List.of(text(0).split(",")));
      case "poll" -> consumer.poll(Duration.ofMillis(500)).forEach(this::deliver);
      case "seek", "fail" -> offsets().forEach(consumer::seek);
      case "close-consumer" -> consumer.close();
      case "commit" -> {
        if (arguments.isEmpty()) {
          consumer.commitSync();
        } else {
          consumer.commitSync(offsets());
        }
      }
      default -> {
        try {
          share(verb);
        } catch (ReflectiveOperationException error) {
          throw new IllegalStateException(verb, error);  // `causeOf` finds the library's own error in it.
        }
      }
    }
    return new Object[0];
  }

  void run() throws IOException, InterruptedException {
    var socket = new Socket("127.0.0.1", 1);
    replies = new PrintStream(socket.getOutputStream(), true);
    var commands = new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8));
    while (true) {
      String[] words = commands.readLine().split(" ", -1);
      arguments.clear();
      for (int at = 1; at < words.length; at++) {
        arguments.add(words[at].equals("-") ? null : Base64.getDecoder().decode(words[at]));
      }
      try {
        say("ok", execute(words[0]));
      } catch (RuntimeException error) {
        say("error", codeOf(error), causeOf(error).getMessage());
      }
    }
  }

  public static void main(String[] ignored) throws IOException, InterruptedException {
    new ClientDriver().run();
  }
}
