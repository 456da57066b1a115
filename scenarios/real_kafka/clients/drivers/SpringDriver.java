// Consumes with Spring Kafka's listener container. Its producer is the Java client's.
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.listener.ContainerProperties;
import org.springframework.kafka.listener.KafkaMessageListenerContainer;
import org.springframework.kafka.listener.MessageListener;

public class SpringDriver extends ListenerDriver {
  private KafkaMessageListenerContainer<byte[], byte[]> container;

  @Override
  void startListener(List<String> topics, Map<String, Object> settings) {
    var properties = new ContainerProperties(topics.toArray(String[]::new));
    properties.setMessageListener((MessageListener<byte[], byte[]>) this::handle);
    properties.setStopImmediate(true);
    container = new KafkaMessageListenerContainer<>(new DefaultKafkaConsumerFactory<>(settings), properties);
    container.start();
  }

  @Override
  void stopListener() {
    container.stop();
  }

  public static void main(String[] ignored) throws IOException, InterruptedException {
    new SpringDriver().run();
  }
}
