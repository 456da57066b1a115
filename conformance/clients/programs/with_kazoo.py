"""kazoo: produce SERVERS PATH | consume SERVERS PATH | tour SERVERS. See ../README.md."""
import queue
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import KazooException, NodeExistsError
from kazoo.retry import KazooRetry
from kazoo.security import make_digest_acl


def connect(servers):
    patient = {"max_tries": -1, "max_delay": 0.5, "ignore_expire": True}
    client = KazooClient(servers, connection_retry=KazooRetry(**patient), command_retry=KazooRetry(**patient))
    client.start(60)
    return client


def produce(client, path):
    for line in sys.stdin:
        try:
            client.retry(client.create, f"{path}/{line.strip()}", makepath=True)
        except NodeExistsError:
            pass  # only the answer was lost
        print(line.strip(), flush=True)


def consume(client, path):
    client.retry(client.sync, path)
    print(*client.retry(client.get_children, path), sep="\n")


def attempt(deed, *arguments, **options):
    try:
        print(deed.__name__, deed(*arguments, **options))
    except KazooException as error:
        print(deed.__name__, type(error).__name__)


def tour(client):
    other, events = connect(sys.argv[2]), queue.Queue()
    attempt(client.create, "/kazoo", "값".encode())
    attempt(client.create, "/kazoo")
    attempt(client.create, "/kazoo/a/b")
    client.get_children("/kazoo", watch=events.put)
    attempt(other.create, "/kazoo/n-", ephemeral=True, sequence=True)
    print(events.get(timeout=30))
    attempt(client.delete, "/kazoo")
    attempt(client.set, "/kazoo", b"x", version=5)
    transaction = client.transaction()
    transaction.set_data("/kazoo", b"y")
    transaction.check("/kazoo", 7)
    print([type(each).__name__ for each in transaction.commit()])
    other.add_auth("digest", "ann:secret")
    other.create("/kazoo/secret", b"s", acl=[make_digest_acl("ann", "secret", all=True)], ephemeral=True)
    client.sync("/kazoo")
    attempt(client.get, "/kazoo/secret")
    client.exists("/kazoo/n-0000000000", watch=events.put)
    with other.Lock("/kazoo-lock"):
        print("a second lock:", client.Lock("/kazoo-lock").acquire(blocking=False))
    other.stop()
    print(events.get(timeout=30))
    data, stat = client.get("/kazoo")
    print(data.decode(), stat.version, stat.cversion, stat.numChildren)


zookeeper = connect(sys.argv[2])
{"produce": produce, "consume": consume, "tour": tour}[sys.argv[1]](zookeeper, *sys.argv[3:])
zookeeper.stop()
