// Consumes with a function of Spring Cloud Stream, and produces with the template of an output binding.
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.stream.config.ProducerMessageHandlerCustomizer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.integration.kafka.outbound.KafkaProducerMessageHandler;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.support.KafkaHeaders;
import org.springframework.messaging.Message;

public class CloudStreamDriver extends ListenerDriver {
  private static final CloudStreamDriver DRIVER = new CloudStreamDriver();
  private static final String BINDER = "spring.cloud.stream.kafka.binder.";
  private Map<String, Object> producerSettings;
  private ConfigurableApplicationContext context;
  private KafkaTemplate<byte[], byte[]> template;

  @EnableAutoConfiguration
  public static class Application {
    @Bean
    Consumer<Message<Object>> records() {
      return message -> {
        var headers = message.getHeaders();
        DRIVER.handle(new ConsumerRecord<>(headers.get(KafkaHeaders.RECEIVED_TOPIC, String.class),
            headers.get(KafkaHeaders.RECEIVED_PARTITION, Integer.class), headers.get(KafkaHeaders.OFFSET, Long.class),
            headers.get(KafkaHeaders.RECEIVED_KEY, byte[].class),
            message.getPayload() instanceof byte[] value ? value : null));
      };
    }

    @Bean
    ProducerMessageHandlerCustomizer<KafkaProducerMessageHandler<byte[], byte[]>> templates() {
      return (handler, topic) -> DRIVER.template = (KafkaTemplate<byte[], byte[]>) handler.getKafkaTemplate();
    }
  }

  private void start(String role, Map<String, Object> settings, Map<String, Object> own) {
    var properties = new HashMap<String, Object>();
    own.forEach((name, value) -> properties.put("spring.cloud." + name, value));
    properties.put(BINDER + "brokers", settings.remove("bootstrap.servers"));
    settings.forEach((name, value) -> properties.put(BINDER + role + "-properties." + name,
        value instanceof Class<?> type ? type.getName() : value));
    context = new SpringApplicationBuilder(Application.class).properties(properties).run();
  }

  @Override
  void startListener(List<String> topics, Map<String, Object> settings) {
    start("consumer", settings, Map.of(
        "stream.bindings.records-in-0.destination", String.join(",", topics),
        "stream.bindings.records-in-0.group", settings.remove("group.id"),
        "stream.bindings.records-in-0.consumer.multiplex", true,
        "stream.bindings.records-in-0.consumer.use-native-decoding", true));
  }

  // A binding needs its topic, which only the first record names.
  @Override
  void send(ProducerRecord<byte[], byte[]> record, Callback callback) {
    if (context == null) {
      start("producer", producerSettings, Map.of("stream.function.autodetect", false,
          "stream.output-bindings", "out", "stream.bindings.out.destination", record.topic()));
    }
    template.send(record).whenComplete((sent, error) ->
        callback.onCompletion(sent == null ? null : sent.getRecordMetadata(), (Exception) error));
  }

  @Override
  Object[] execute(String verb) throws InterruptedException {
    switch (verb) {
      case "producer" -> producerSettings = settings(0);
      case "close-producer" -> {
        if (context != null) context.close();
      }
      default -> {
        return super.execute(verb);
      }
    }
    return new Object[0];
  }

  @Override
  void stopListener() {
    context.close();
  }

  public static void main(String[] ignored) throws IOException, InterruptedException {
    System.setProperty("org.springframework.boot.logging.LoggingSystem", "none"); // kafka-clients has an older SLF4J.
    DRIVER.run();
  }
}
