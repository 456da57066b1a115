// Orders go to a topic, a listener stores them with JPA. One line for each step.
package shop;

import jakarta.persistence.*;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.*;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.NewTopic;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.dao.DataIntegrityViolationException;
import org.springframework.data.domain.*;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

enum Status { NEW, PAID }

@Entity class Customer {
  @Id @GeneratedValue Long id;  // from a sequence, with MariaDB's driver
  UUID token = UUID.randomUUID();
  @Column(nullable = false, unique = true, length = 50) String email;
}

@Entity @Table(name = "orders") class Purchase {
  @Id @GeneratedValue(strategy = GenerationType.IDENTITY) Long id;
  @ManyToOne Customer customer;
  String product;
  BigDecimal price = BigDecimal.TEN;
  boolean gift;
  @Enumerated(EnumType.STRING) Status status = Status.NEW;
  Instant createdAt = Instant.now();
  @Version int version;
}

interface Customers extends JpaRepository<Customer, Long> {}

interface Purchases extends JpaRepository<Purchase, Long> {
  List<Purchase> findByProductContaining(String part);
}

@Component class Listener {
  final Purchases purchases;
  final Customers customers;
  Listener(Purchases p, Customers c) { purchases = p; customers = c; }

  @Transactional @KafkaListener(topics = "orders", groupId = "shop") public void on(String product) {
    var c = new Customer();
    c.email = UUID.randomUUID() + "@shop";
    var p = new Purchase();
    p.customer = customers.save(c);
    p.product = product;
    purchases.save(p);
  }
}

@SpringBootApplication public class Shop {
  @Bean NewTopic orders() { return TopicBuilder.name("orders").partitions(3).build(); }

  static int failed;

  static int expect(int wanted, int found) {
    if (found != wanted) throw new AssertionError("expected " + wanted + ", found " + found);
    return found;
  }

  static void step(String name, Callable<Object> body) {
    try {
      System.out.println("ok      " + name + ": " + body.call());
    } catch (Throwable e) {
      while (e.getCause() != null) e = e.getCause();
      System.out.println("FAILED  " + name + ": " + e);
      failed++;
    }
  }

  @SuppressWarnings("unchecked") public static void main(String[] args) {
    var context = SpringApplication.run(Shop.class, args);
    var purchases = context.getBean(Purchases.class);
    var customers = context.getBean(Customers.class);
    KafkaTemplate<String, String> kafka = context.getBean(KafkaTemplate.class);
    step("topic to table", () -> {
      for (int i = 0; i < 20; i++) kafka.send("orders", "book " + i).get();
      for (int i = 0; i < 300; i++, Thread.sleep(200)) if (purchases.count() >= 20) return purchases.count();
      throw new AssertionError(purchases.count() + " rows");
    });
    step("page and update", () -> {
      var one = purchases.findAll(PageRequest.of(1, 5, Sort.by("createdAt"))).getContent().get(0);
      one.status = Status.PAID;
      return expect(1, purchases.save(one).version);
    });
    step("findByProductContaining", () -> expect(11, purchases.findByProductContaining("ok 1").size()));
    step("unique = true holds", () -> {
      var twin = new Customer();
      twin.email = customers.findAll().get(0).email;
      try { customers.save(twin); } catch (DataIntegrityViolationException e) { return "refused"; }
      throw new AssertionError("the same email is stored twice");
    });
    System.exit(SpringApplication.exit(context, () -> failed == 0 ? 0 : 1));
  }
}
