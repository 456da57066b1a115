"""Real clients reach `logquake serve` over TLS, with verification. Each session also replays from its plain journal."""
import pathlib
import ssl
import subprocess
import urllib.request

import confluent_kafka
import kafka
import psycopg2
import pytest
from conftest import run_logquake

MUTUAL = "listeners=SSL://:9092\nssl.client.auth=required\n"


def scenario(folder, properties="", more=""):
    path = folder / "platform.toml"
    path.write_text(f"[cluster]\nproperties = '''\n{properties}'''\n[[topic]]\nname = 'orders'\n{more}")
    return str(path)


def send(platform, settings):
    """Returns the error of one record, or None."""
    errors = []
    producer = confluent_kafka.Producer({"bootstrap.servers": platform.bootstrap_servers, "message.timeout.ms": 3000, **settings})
    producer.produce("orders", b"a plain order", on_delivery=lambda error, _: errors.append(error))
    producer.flush()
    return errors[0]


def tls(platform, certificate=None):
    own = {"ssl.certificate.location": certificate, "ssl.key.location": certificate} if certificate else {}
    return {"security.protocol": "SSL", "ssl.ca.location": platform.addresses["tls_ca"], **own}


def openssl(folder, words):
    subprocess.run(["openssl", *words.split()], cwd=folder, check=True, capture_output=True)


def test_an_ssl_listener_wants_tls_and_a_certificate(serve, tmp_path):
    platform = serve(scenario(tmp_path, MUTUAL))
    client = pathlib.Path(platform.addresses["tls_client"])

    assert send(platform, tls(platform, str(client))) is None
    assert send(platform, tls(platform)) is not None
    assert send(platform, {}) is not None
    consumer = kafka.KafkaConsumer("orders", bootstrap_servers=platform.bootstrap_servers.split(","), auto_offset_reset="earliest",
                                   security_protocol="SSL", ssl_cafile=platform.addresses["tls_ca"],
                                   ssl_certfile=str(client), ssl_keyfile=str(client), consumer_timeout_ms=20000)
    assert next(consumer).value == b"a plain order"
    consumer.close()

    assert platform.end().passed
    stored = b"".join(each.read_bytes() for each in pathlib.Path(platform.addresses["session"]).iterdir())
    assert b"plain" in stored and b"PRIVATE KEY" not in stored
    assert not client.parent.exists()


def test_sasl_ssl_wants_a_login(serve, tmp_path):
    platform = serve(scenario(tmp_path, "listeners=SASL_SSL://:9092\nsasl.enabled.mechanisms=PLAIN\n"
                                        'listener.name.sasl_ssl.plain.sasl.jaas.config=M required user_ann="ann-secret";\n'))
    login = {"security.protocol": "SASL_SSL", "sasl.mechanism": "PLAIN", "sasl.username": "ann", "sasl.password": "ann-secret"}

    assert send(platform, tls(platform) | login) is None
    assert send(platform, tls(platform)) is not None


def test_the_users_ca_issues_the_servers_and_names_the_principal(serve, tmp_path):
    openssl(tmp_path, "req -x509 -newkey rsa:2048 -noenc -keyout ca.key -out ca.crt -subj /CN=Own")
    for name in ("ann", "bob"):
        openssl(tmp_path, f"req -x509 -newkey rsa:2048 -noenc -CA ca.crt -CAkey ca.key -subj /O=Shop/CN={name} -keyout {name} -out own")
        (tmp_path / name).write_text((tmp_path / name).read_text() + (tmp_path / "own").read_text())
    acls = ("authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer\nsuper.users=User:ANN\n"
            "ssl.principal.mapping.rules=RULE:^CN=(.*),O=Shop$/$1/U\n")
    platform = serve(scenario(tmp_path, MUTUAL + acls, "[tls]\ncertificate = 'ca.crt'\nkey = 'ca.key'\n"))
    own = {"ssl.ca.location": str(tmp_path / "ca.crt")}

    assert send(platform, tls(platform, str(tmp_path / "ann")) | own) is None
    assert "AUTHORIZATION_FAILED" in str(send(platform, tls(platform, str(tmp_path / "bob")) | own))


def test_the_table_alone_adds_tls_to_kafka_connect_and_postgresql(serve, tmp_path):
    platform = serve(scenario(tmp_path, more="[tls]\n[connect]\n[[database]]\nname = 'shop'\nengine = 'postgres'\n"))
    ca = platform.addresses["tls_ca"]
    url = platform.connect_url.replace("http:", "https:") + "/connectors"

    assert send(platform, tls(platform)) is None and send(platform, {}) is None
    assert urllib.request.urlopen(url, context=ssl.create_default_context(cafile=ca)).read() == b"[]"
    with pytest.raises(OSError, match="CERTIFICATE_VERIFY_FAILED"):
        urllib.request.urlopen(url)
    connection = psycopg2.connect(platform.database_url, sslmode="verify-full", sslrootcert=ca)
    assert connection.info.ssl_in_use
    connection.close()


def test_an_unusable_file_is_named(tmp_path):
    refused = run_logquake("serve", scenario(tmp_path, more="[tls]\nca = 'platform.toml'\n"), "--ports", "free", cwd=tmp_path)

    assert refused.returncode == 4 and "platform.toml: expected certificates in PEM format" in refused.stderr
