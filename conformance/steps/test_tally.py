"""The rule that judges a property, as pytest and unittest show it."""
import os
import sys

import pytest
from conftest import ROOT, run

SUITE = """
from hypothesis import settings
from hypothesis.stateful import rule
from logquake.stateful import PlatformMachine

class Orders(PlatformMachine):
    scenario = "orders.toml"
    fault = None
    {body}

TestOrders = Orders.TestCase
TestOrders.settings = settings(TestOrders.settings, max_examples=20, stateful_step_count=15, derandomize=True, database=None)
"""
RULE = "@rule()\n    def own(self): self.run.step({!r}); self.run.heal()"


@pytest.mark.parametrize("runner", [["pytest", "-p", "logquake.pytest_plugin"], ["unittest"]])
@pytest.mark.parametrize(("body", "passes", "printed"), [
    (RULE.format("try pause leader-of:orders-0"), True, "PASSED: "),
    (RULE.format("pause leader-of:order-0"), False, "never succeeded"),
    (RULE.format("try pause leader-of:order-0"), False, "succeeded in none"),
    ('settings = {"workload.0.properties/ack": 1}', True, "Notice: "),
    ('settings = {"cluster.brokers": "many"}', False, "cluster.brokers"),
    ('forbidden = ["duplicates"]', False, 'did you mean "forbid"'),
])
def test_a_suite_says_what_it_tested(example, runner, body, passes, printed):
    (example / "test_suite.py").write_text(SUITE.format(body=body))
    done = run(sys.executable, "-m", *runner, "test_suite.py", cwd=example,
               env={**os.environ, "PYTHONPATH": str(ROOT / "fixtures/python")})
    assert (done.returncode == 0) == passes and printed in done.stdout + done.stderr, done.stdout + done.stderr
