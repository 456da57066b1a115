package ledger;

import logquake.Commands;
import logquake.CommandsExtension;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** `mvn verify -Plogquake` fails with the finding, until ledger.toml has LEDGER_ACK = "late". */
@ExtendWith(CommandsExtension.class)
class DeliveryIT {
  @Test
  void losesNoOrder(Commands logquake) {
    logquake.test("ledger.toml", "--allow-programs");
  }
}
