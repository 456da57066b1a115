import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import logquake.Logquake;
import logquake.ProgramException;
import logquake.Scenario;
import logquake.SteppedRun;
import logquake.Steps;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.PropertyDefaults;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** test_java.py runs this in a copy of the example, and expects the properties to fail. */
@PropertyDefaults(tries = 100, shrinking = ShrinkingMode.OFF)
class ArtifactTest {
  static final String SEED = "1";
  static final Scenario ORDERS = Scenario.named("orders.toml");

  static Scenario mistake(String name) {
    return Scenario.named("mistakes/" + name + ".toml").forbid(name.equals("incrementing") ? "divergence" : "loss");
  }

  @Test
  void takesTheStepsOfAShareGroup() {
    try (SteppedRun run = Scenario.named("share_steps.toml").seed(1).start()) {
      run.produce("jobs");
      assertEquals(1, run.consume("workers").records().size());
      run.acknowledge("workers", "jobs-0", 0);
      run.commit("workers");
      assertEquals(1, run.state().shareGroups().get("workers").partitions().get("jobs-0").startOffset());
    }
  }

  static void play(String name, List<String> steps) {
    try (SteppedRun run = mistake(name).start()) {
      steps.forEach(run::step);
      Steps.check(run, name);
    }
  }

  @Provide
  Arbitrary<List<String>> producing() {
    return Steps.sequences(mistake("acks"));
  }

  @Provide
  Arbitrary<List<String>> consuming() {
    return Steps.sequences(mistake("auto-commit"));
  }

  @Provide
  Arbitrary<List<String>> copying() {
    return Steps.sequences(mistake("incrementing"));
  }

  @Property(seed = SEED)
  void acks(@ForAll("producing") List<String> steps) {
    play("acks", steps);
  }

  @Property(seed = SEED)
  void minIsr(@ForAll("producing") List<String> steps) {
    play("min-isr", steps);
  }

  @Property(seed = SEED)
  void autoCommit(@ForAll("consuming") List<String> steps) {
    play("auto-commit", steps);
  }

  @Property(seed = SEED)
  void incrementing(@ForAll("copying") List<String> steps) {
    play("incrementing", steps);
  }

  @AfterEach
  void noProcessIsLeft() {
    System.clearProperty("logquake.program");
    assertEquals(0, ProcessHandle.current().children().count());
  }

  @Test
  void writesTheFingerprint() throws IOException {
    try (SteppedRun run = ORDERS.seed(5).start()) {
      Files.readAllLines(Path.of("steps.txt")).forEach(run::step);
      assertEquals("\uae40", run.state().partitions().get("orders-0").replicas().get("broker-1").log().get(0).key());
      assertEquals(List.of(), run.stateWithoutLogs().partitions().get("orders-0").replicas().get("broker-1").log());
      String fingerprint = run.finish().fingerprint();
      Files.write(Path.of("fingerprint.txt"), List.of(run.save(Path.of("a.toml"), false).name(), fingerprint));
    }
  }

  @Test
  void typedMethodsWriteTheirSteps() {
    try (SteppedRun run = ORDERS.start()) {
      assertTrue(run.produce("orders", 2).isDone());
      assertTrue(run.oneWay("broker-1", SteppedRun.Flow.OUTBOUND, Duration.ofSeconds(1)).isDone());
      assertTrue(run.split(List.of("broker-2", "broker-3"), Duration.ofSeconds(1)).isDone());
      run.failRequests("Produce", new SteppedRun.FailRequestsOptions().error("NOT_ENOUGH_REPLICAS").share(0.5));
      run.trying().restart("crashed");
      run.setTopic("orders", Map.of("retention.ms", "600000"));
      assertThrows(IllegalArgumentException.class, () -> run.kill("broker-9"));

      List<String> steps = run.save(Path.of("typed.toml"), false).steps();
      assertEquals("split side=broker-2 side=broker-3 for=1000000000ns", steps.get(2));
      assertEquals("try restart crashed", steps.get(4));
    }
  }

  @Test
  void aStepFromASecondThreadIsRefused() {
    try (SteppedRun run = ORDERS.start()) {
      run.produce("orders");
      Exception error = assertThrows(CompletionException.class, CompletableFuture.runAsync(() -> run.produce("orders"))::join);
      assertTrue(error.getMessage().contains("takes the steps of this run"), error.getMessage());
    }
  }

  @Test
  void aRefusedScenarioSaysWhy() {
    Exception error = assertThrows(IllegalArgumentException.class, Scenario.ofToml("[cluster]\nbrokres = 3")::start);
    assertTrue(error.getMessage().contains("scenario.toml:2:"), error.getMessage());
  }

  @Test
  void aMissingProgramIsNamed() {
    System.setProperty("logquake.program", "/no/such/logquake");
    Exception error = assertThrows(ProgramException.class, ORDERS::start);
    assertTrue(error.getMessage().contains("/no/such/logquake"), error.getMessage());
  }

  @Test
  void aKilledProgramIsReported() {
    try (SteppedRun run = ORDERS.start()) {
      ProcessHandle program = ProcessHandle.current().children().findFirst().orElseThrow();
      program.destroyForcibly();
      program.onExit().join();
      Exception error = assertThrows(ProgramException.class, run::state);
      assertTrue(error.getMessage().contains("ended with code 137"), error.getMessage());
    }
  }

  @Test
  void theServedPlatformIsInTheArtifact() {
    assertEquals("logquake", Logquake.class.getPackageName());
  }
}
