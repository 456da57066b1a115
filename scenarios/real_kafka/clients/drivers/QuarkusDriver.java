// Drives the Kafka connector of Quarkus Messaging, with an emitter and a blocking handler.
import io.quarkus.arc.Arc;
import io.quarkus.arc.Unremovable;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.StartupEvent;
import io.quarkus.runtime.annotations.QuarkusMain;
import io.smallrye.reactive.messaging.OutgoingMessageMetadata;
import io.smallrye.reactive.messaging.annotations.Blocking;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.eclipse.microprofile.reactive.messaging.Channel;
import org.eclipse.microprofile.reactive.messaging.Emitter;
import org.eclipse.microprofile.reactive.messaging.Incoming;
import org.eclipse.microprofile.reactive.messaging.Message;
import org.eclipse.microprofile.reactive.messaging.OnOverflow;

@QuarkusMain
public class QuarkusDriver extends ListenerDriver {
  private static final QuarkusDriver DRIVER = new QuarkusDriver();
  private final Semaphore started = new Semaphore(0);
  private final Thread application = new Thread(Quarkus::run);

  /** A consumer never creates this bean, whose channel is switched off. */
  @ApplicationScoped
  @Unremovable
  public static class Output {
    @Inject
    @Channel("out")
    @OnOverflow(OnOverflow.Strategy.UNBOUNDED_BUFFER)
    Emitter<ProducerRecord<byte[], byte[]>> emitter;

    void send(Message<ProducerRecord<byte[], byte[]>> message) {
      emitter.send(message);
    }
  }

  @ApplicationScoped
  public static class Application {
    void onStart(@Observes StartupEvent ignored) {
      DRIVER.started.release();
    }

    @Incoming("in")
    @Blocking
    void consume(ConsumerRecord<byte[], byte[]> record) {
      DRIVER.handle(record);
    }
  }

  private void start(String channel, String unused, Map<String, Object> settings) throws InterruptedException {
    System.setProperty("mp.messaging." + unused + ".enabled", "false");
    settings.forEach((name, value) -> System.setProperty("mp.messaging." + channel + "." + name,
        value instanceof Class<?> type ? type.getName() : value.toString()));
    application.start();
    started.acquire();
  }

  @Override
  void startListener(List<String> topics, Map<String, Object> settings) throws InterruptedException {
    settings.put("topics", String.join(",", topics));
    start("incoming.in", "outgoing.out", settings);
  }

  @Override
  void stopListener() {
    Quarkus.blockingExit();
  }

  @Override
  void send(ProducerRecord<byte[], byte[]> record, Callback callback) {
    var result = new OutgoingMessageMetadata<RecordMetadata>();
    Arc.container().select(Output.class).get().send(Message.of(record).addMetadata(result).withAck(() -> {
      callback.onCompletion(result.getResult(), null);
      return CompletableFuture.completedFuture(null);
    }).withNack(error -> {
      callback.onCompletion(null, new IllegalStateException(error.getMessage(), error));
      return CompletableFuture.completedFuture(null);
    }));
  }

  @Override
  Object[] execute(String verb) throws InterruptedException {
    switch (verb) {
      case "producer" -> start("outgoing.out", "incoming.in", settings(0));
      case "close-producer" -> Quarkus.blockingExit();
      default -> {
        return super.execute(verb);
      }
    }
    return new Object[0];
  }

  public static void main(String... ignored) throws IOException, InterruptedException {
    DRIVER.run();
  }
}
