// Consumes with Spring Kafka's listener container. Its producer is the Java client's.
import java.io.IOException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

public class SpringDriver extends ClientDriver {
  private final SynchronousQueue<ConsumerRecord<byte[], byte[]>> records = new SynchronousQueue<>();
  private final Semaphore processed = new Semaphore(0);
  private final AtomicBoolean fails = new AtomicBoolean();
  private KafkaMessageListenerContainer<byte[], byte[]> container;
  private ConsumerRecord<byte[], byte[]> inHand;

  private void handle(ConsumerRecord<byte[], byte[]> record) {
    try {
      records.put(record);
      processed.acquire();
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
    if (fails.getAndSet(false)) throw new IllegalStateException("the handler has failed");
  }

  private void finishRecord() {
    if (inHand != null) processed.release();
    inHand = null;
  }

  @Override
  Object[] execute(String verb) throws InterruptedException {
    switch (verb) {
      case "consumer" -> {
        var properties = new ContainerProperties(text(0).split(","));
        properties.setMessageListener((MessageListener<byte[], byte[]>) this::handle);
        properties.setStopImmediate(true);
        container = new KafkaMessageListenerContainer<>(new DefaultKafkaConsumerFactory<>(settings(1)), properties);
        container.start();
        return new Object[] {"single"};
      }
      case "poll" -> {
        finishRecord();
        inHand = records.poll(500, TimeUnit.MILLISECONDS);
        if (inHand != null) deliver(inHand);
      }
      case "fail" -> fails.set(true);
      case "commit" -> { } // The container commits after each poll.
      case "close-consumer" -> {
        var stopped = new Semaphore(0);
        container.stop(stopped::release);
        finishRecord();
        stopped.tryAcquire(10, TimeUnit.SECONDS);
      }
      default -> super.execute(verb);
    }
    return new Object[0];
  }

  public static void main(String[] ignored) throws IOException, InterruptedException {
    new SpringDriver().run();
  }
}
