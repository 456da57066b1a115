// The part that the drivers of Java's frameworks share: the framework polls, and calls a handler.
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.ConsumerRecord;

public abstract class ListenerDriver extends ClientDriver {
  private final SynchronousQueue<ConsumerRecord<byte[], byte[]>> records = new SynchronousQueue<>();
  private final Semaphore processed = new Semaphore(0);
  private final AtomicBoolean fails = new AtomicBoolean();
  private ConsumerRecord<byte[], byte[]> inHand;

  abstract void startListener(List<String> topics, Map<String, Object> settings) throws InterruptedException;

  /** Blocks until the listener has stopped. */
  abstract void stopListener();

  /** Returns when the workload has processed the record. */
  void handle(ConsumerRecord<byte[], byte[]> record) {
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
        startListener(List.of(text(0).split(",")), settings(1));
        return new Object[] {"single"};
      }
      case "poll" -> {
        finishRecord();
        inHand = records.poll(500, TimeUnit.MILLISECONDS);
        if (inHand != null) deliver(inHand);
      }
      case "fail" -> fails.set(true);
      case "commit" -> { } // The framework commits.
      case "close-consumer" -> {
        var stopping = new Thread(this::stopListener);
        stopping.start();
        stopping.join(100); // The framework learns of the shutdown before the handler returns.
        finishRecord();
        stopping.join(10_000);
      }
      default -> super.execute(verb);
    }
    return new Object[0];
  }
}
