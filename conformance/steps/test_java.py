"""The Maven artifact, through the example's project. Maven downloads its dependencies into the build folder."""
import os
import re
import shutil

import pytest
from conftest import HERE, LOGQUAKE, MISTAKES, ROOT, replayed_fingerprint, run

MAVEN = ["mvn", "--batch-mode", f"-Dmaven.repo.local={LOGQUAKE.parents[1] / 'maven-repository'}"]


@pytest.fixture(scope="module", autouse=True)
def installed(tmp_path_factory):
    source = shutil.copytree(ROOT / "fixtures/java", tmp_path_factory.mktemp("artifact") / "java")
    done = run(*MAVEN, "install", "-f", source)
    assert done.returncode == 0, done.stdout
    assert len([*source.glob("target/*-sources.jar"), *source.glob("target/*-javadoc.jar")]) == 2


def test_the_example_passes_and_fails_with_acks_1(example):
    passed = run(*MAVEN, "test", "-Dtest=OrdersTest", cwd=example)
    assert passed.returncode == 0 and "Tests run: 2, Failures: 0" in passed.stdout, passed.stdout
    assert "PASSED: 100 cases" in passed.stdout, passed.stdout

    scenario = example / "orders.toml"
    scenario.write_text(scenario.read_text().replace('"acks=all"', '"acks=1"'))
    failed = run(*MAVEN, "test", "-Dtest=OrdersTest", cwd=example)
    assert failed.returncode == 1 and "(acks=1)" in failed.stdout and "reproduce: " in failed.stdout, failed.stdout


@pytest.mark.skipif(os.uname().machine != "x86_64", reason="programs need x86-64")
def test_a_handler_passes_and_its_mistake_fails_with_its_line(example):
    source = example / "src/test/java/BillingTest.java"
    correct = source.read_text().replace("tries = 20", 'tries = 10, seed = "1"')
    source.write_text(correct)
    passed = run(*MAVEN, "test", "-Dtest=BillingTest", cwd=example)
    assert passed.returncode == 0 and "PASSED: " in passed.stdout, passed.stdout

    commit = "        consumer.commitSync();\n"
    source.write_text(correct.replace(commit, "").replace("        for (var record", commit + "        for (var record"))
    failed = run(*MAVEN, "test", "-Dtest=BillingTest", cwd=example).stdout
    assert "never reached table bank.ledger" in failed and re.search(r"BillingTest.java:\d+  consumer.commitSync", failed), failed


def test_the_released_example_passes(released_example):
    pom = released_example / "pom.xml"
    pom.write_text(pom.read_text().replace("0.6.0", run(LOGQUAKE, "--version").stdout.split()[1]))
    done = run(*MAVEN, "test", cwd=released_example)
    assert done.returncode == 0, done.stdout


def test_a_step_that_succeeds_in_no_case_fails_the_property(example):
    source = example / "src/test/java/OrdersTest.java"
    source.write_text(source.read_text().replace("tries = 100", "tries = 10").replace(
        "steps.forEach(run::step);", 'steps.forEach(run::step); run.step("try kill leader-of:order-0");'))
    done = run(*MAVEN, "test", "-Dtest=OrdersTest", cwd=example)
    assert done.returncode == 1 and "succeeded in none of 10 cases" in done.stdout, done.stdout


def test_mistakes_errors_and_the_fingerprint(example, fingerprint_in_cpp):
    seed = os.environ.get("PROPERTY_SEED", "1")
    source = (HERE / "ArtifactTest.java").read_text().replace('SEED = "1"', f'SEED = "{seed}"')
    (example / "src/test/java/ArtifactTest.java").write_text(source)
    for name in ("steps.txt", "share_steps.toml"):
        shutil.copy(HERE / name, example)
    shutil.copytree(ROOT / "examples/mistakes", example / "mistakes")
    done = run(*MAVEN, "test", "-Dtest=ArtifactTest", cwd=example)

    # The four properties must fail.
    assert "Tests run: 12, Failures: 4, Errors: 0" in done.stdout, done.stdout
    for name, _, cause in MISTAKES:
        case = example / f"property-failures/{name}.toml"
        steps = case.read_text().partition("steps = [\n")[2].partition("\n]")[0].splitlines()
        assert 0 < len(steps) <= 8, steps
        assert cause in run(LOGQUAKE, "run", case, "--seed", case.read_text().split()[2]).stdout
    name, fingerprint = (example / "fingerprint.txt").read_text().splitlines()
    assert fingerprint == fingerprint_in_cpp == replayed_fingerprint(name)


COMMANDS_TEST = """
import logquake.*;
import org.junit.jupiter.api.*;

@org.junit.jupiter.api.extension.ExtendWith(CommandsExtension.class)
class CommandsTest {
  @Test void passes(Commands logquake) { logquake.hunt("mistakes/acks.toml", "--seeds=1..2", "--allow=loss"); }
  @Test void loses(Commands logquake) { logquake.hunt("kafka-acks-1", "--seeds=1..20", "--forbid=loss"); }
  @Test void lacksItsScenario(Commands logquake) { logquake.test("nowhere.toml", "--allow-programs"); }
}
"""


def test_a_hunt_fails_the_build_with_its_finding(example):
    (example / "src/test/java/CommandsTest.java").write_text(COMMANDS_TEST)
    shutil.copytree(ROOT / "examples/mistakes", example / "mistakes")
    printed = run(*MAVEN, "test", "-Dtest=CommandsTest", cwd=example).stdout
    assert "Tests run: 3, Failures: 1, Errors: 1" in printed, printed
    assert "acks=1" in printed and "nowhere.toml" in printed
