"""See docs/property-tests.md."""
from hypothesis.stateful import invariant
from logquake.stateful import PlatformMachine
from logquake.steps import SteppedRun


class Orders(PlatformMachine):
    scenario = "orders.toml"
    highest = 0

    @invariant()
    def committed_offset_never_goes_back(self) -> None:
        billing = self.run.state(logs=False).groups.get("billing")
        now = billing.committed.get("orders-0", 0) if billing else 0
        assert now >= self.highest
        self.highest = now


TestOrders = Orders.TestCase


def test_leader_failover() -> None:
    with SteppedRun("orders.toml") as run:
        assert run.produce("orders", "hello", key="a")
        run.kill("leader-of:orders-0")
        assert run.wait("isr of orders-0 = 2")
        assert run.state().partitions["orders-0"].high_watermark == 1
