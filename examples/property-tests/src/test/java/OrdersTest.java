import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import logquake.Scenario;
import logquake.SteppedRun;
import logquake.SteppedRunExtension;
import logquake.Steps;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OrdersTest {
  static final Scenario ORDERS = Scenario.named("orders.toml");

  @Provide
  Arbitrary<List<String>> steps() {
    return Steps.sequences(ORDERS);
  }

  // Steps.check shrinks a failure itself, and can also take attacks apart.
  @Property(tries = 100, shrinking = ShrinkingMode.OFF)
  void loseNothing(@ForAll("steps") List<String> steps) {
    try (SteppedRun run = ORDERS.start()) {
      steps.forEach(run::step);
      Steps.check(run, "loseNothing");
    }
  }

  @RegisterExtension static final SteppedRunExtension RUNS = new SteppedRunExtension(ORDERS);

  @Test
  void surviveALeaderFailover(SteppedRun run) {
    run.produce("orders", "a", "hello");
    run.kill("leader-of:orders-0");
    assertTrue(run.await("isr of orders-0 = 2"));
    assertEquals(1, run.state().partitions().get("orders-0").highWatermark());
  }
}
