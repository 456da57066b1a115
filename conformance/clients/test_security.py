"""Real clients log in with SASL and are held to ACLs. Source: K-SEC-1 to 5."""
import pathlib
import subprocess

import kafka
import pytest
from kafka.admin import ACL, ACLOperation, ACLPermissionType, ResourcePattern, ResourceType

import logquake

PASSWORDS = {"admin": "first-s3cret", "ann": "second-s3cret"}
MODULES = {"PLAIN": "plain.Plain", "SCRAM-SHA-256": "scram.Scram", "SCRAM-SHA-512": "scram.Scram"}


@pytest.fixture
def platform(serve, tmp_path) -> logquake.Platform:
    users = " ".join(f'user_{name}="{password}"' for name, password in PASSWORDS.items())
    (tmp_path / "server.properties").write_text("\n".join([
        "listeners=SASL_PLAINTEXT://:9092",
        "sasl.enabled.mechanisms=" + ",".join(MODULES),
        "authorizer.class.name=kafka.security.authorizer.AclAuthorizer",
        "super.users=User:admin",
        *(f"listener.name.sasl_plaintext.{mechanism.lower()}.sasl.jaas.config="
          f"org.apache.kafka.common.security.{module}LoginModule required {users};" for mechanism, module in MODULES.items())]))
    (tmp_path / "kafka.toml").write_text(
        'about = "SASL and ACLs."\n[cluster]\nproperties = "server.properties"\n[[topic]]\nname = "t"\npartitions = 3\n')
    return serve(tmp_path / "kafka.toml")


def kcat(platform: logquake.Platform, user: str, *words: str, mechanism: str = "PLAIN") -> str:
    return subprocess.run(["kcat", "-b", platform.bootstrap_servers, "-Xsecurity.protocol=SASL_PLAINTEXT",
                           f"-Xsasl.mechanism={mechanism}", f"-Xsasl.username={user}", f"-Xsasl.password={PASSWORDS[user]}", *words],
                          input=user, text=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=60).stdout


def test_logins_and_where_passwords_are_kept(platform) -> None:
    for mechanism in MODULES:
        assert 'topic "t"' in kcat(platform, "admin", "-L", mechanism=mechanism)
        assert "Authentication failed" in kcat(platform, "admin", "-L", "-m2", "-Xsasl.password=wrong-s3cret", mechanism=mechanism)
    assert "Failed to acquire metadata" in kcat(platform, "admin", "-L", "-m2", "-Xsecurity.protocol=PLAINTEXT")
    assert "Invalid username or password" in str(platform.end().report)
    for path in pathlib.Path(platform.addresses["session"]).rglob("*.*"):
        if path.is_file() and path.suffix != ".properties" and path.name not in ("journal.txt", "scenario.toml"):
            assert b"s3cret" not in path.read_bytes(), path


@pytest.mark.parametrize("mechanism", ["PLAIN", "SCRAM-SHA-512"])
def test_acls_apply_on_every_broker(platform, mechanism) -> None:
    # kafka-python sends its tokens without SaslAuthenticate.
    admin = kafka.KafkaAdminClient(bootstrap_servers=platform.bootstrap_servers, security_protocol="SASL_PLAINTEXT",
                                   sasl_mechanism=mechanism, sasl_plain_username="admin", sasl_plain_password=PASSWORDS["admin"])
    write, read = (ACL("User:ann", "*", operation, ACLPermissionType.ALLOW, ResourcePattern(ResourceType.TOPIC, "t"))
                   for operation in (ACLOperation.WRITE, ACLOperation.READ))
    assert " 0 topics" in kcat(platform, "ann", "-L")
    admin.create_acls([write])
    for partition in "012":
        assert kcat(platform, "ann", "-P", "-tt", "-p", partition, "-Xenable.idempotence=true") == ""
    assert "Topic authorization failed" in kcat(platform, "ann", "-Ce", "-tt")
    admin.create_acls([read])
    admin.delete_acls([write])
    assert "Topic authorization failed" in kcat(platform, "ann", "-P", "-tt")
    assert kcat(platform, "ann", "-Ceq", "-tt").split() == ["ann"] * 3
    assert "Group authorization failed" in kcat(platform, "ann", "-G", "g", "t")
    admin.close()
