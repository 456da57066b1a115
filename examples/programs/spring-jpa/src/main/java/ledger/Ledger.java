package ledger;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.support.Acknowledgment;

@Entity
@Table(name = "entries")
class Entry {
  @Id long id;
}

interface Entries extends JpaRepository<Entry, Long> {}

/** Stores an entry for each order. With LEDGER_ACK=early it commits the offset first, and a crash loses the order. */
@SpringBootApplication
public class Ledger {
  private final Entries entries;
  private final boolean acknowledgesEarly;

  Ledger(Entries entries, @Value("${LEDGER_ACK:late}") String ack) {
    this.entries = entries;
    this.acknowledgesEarly = ack.equals("early");
  }

  @KafkaListener(topics = "orders", groupId = "ledger")
  void store(ConsumerRecord<String, String> order, Acknowledgment offset) {
    if (acknowledgesEarly) offset.acknowledge();
    Entry entry = new Entry();
    entry.id = Long.parseLong(order.key());
    entries.save(entry);
    if (!acknowledgesEarly) offset.acknowledge();
  }

  public static void main(String[] arguments) {
    SpringApplication.run(Ledger.class, arguments);
  }
}
