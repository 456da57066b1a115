package shop;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

/** POST /orders stores an order and publishes it to Kafka; with SHOP_OUTBOX=on, through an outbox. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableScheduling
@RestController
public class Shop {
  public record Order(int id, String item) {}

  private final JdbcTemplate database;
  private final KafkaTemplate<String, String> kafka;
  private final boolean useOutbox;

  Shop(JdbcTemplate database, KafkaTemplate<String, String> kafka, @Value("${shop.outbox:false}") boolean useOutbox) {
    this.database = database;
    this.kafka = kafka;
    this.useOutbox = useOutbox;
  }

  @PostMapping("/orders")
  @Transactional
  public void place(@RequestBody Order order) {
    var event = "{\"id\": " + order.id() + "}";
    database.update("INSERT INTO orders VALUES (?, ?)", order.id(), order.item());
    if (useOutbox) {
      database.update("INSERT INTO outbox (event) VALUES (?)", event);
    } else {
      kafka.send("orders", event); // BUG: @Transactional does not cover Kafka, so either write can happen alone
    }
  }

  @Scheduled(fixedDelay = 1000)
  public void relayOutbox() {
    for (var row : database.queryForList("SELECT id, event FROM outbox ORDER BY id")) {
      kafka.send("orders", (String) row.get("event")).join();
      database.update("DELETE FROM outbox WHERE id = ?", row.get("id"));
    }
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Shop.class, arguments);
  }
}
