"""The handler of test_billing.py as steps, for computers on which programs cannot run. See docs/property-tests.md."""
import json
import pathlib

from hypothesis.stateful import rule
from logquake.stateful import PlatformMachine

CONSUMER = """
[[workload]]
type = "consume"
group = "billing"
topics = ["payments"]
properties = "enable.auto.commit=false"
"""


class Billing(PlatformMachine):
    toml = pathlib.Path(__file__).with_name("billing.toml").read_text() + CONSUMER

    @rule()
    def handle(self) -> None:
        records = self.run.consume("billing").records
        for record in records:
            statement = ("with new as (insert into seen values ({id}) on conflict do nothing returning id) "
                         "insert into ledger(id) select id from new").format_map(json.loads(record.value))
            if not self.run.trying().sql("bank", statement):
                self.run.trying().kill("consumer-1")  # The application gives up, and will read the record again.
                self.run.trying().restart("consumer-1")
                return
        self.run.commit("billing")


TestBilling = Billing.TestCase
