"""AddRaftVoter and RemoveRaftVoter. No packaged client has them; the expected errors are those of Kafka 4.3.1."""
import pathlib
import socket
import struct
from typing import Callable

import logquake

SCENARIO = '''about = "Dynamic voters."
[cluster]
version = "4.3"
properties = ["controller.quorum.bootstrap.servers=broker-1:9093,broker-2:9093,broker-3:9093"]
'''
REQUEST_TIMED_OUT, INVALID_REQUEST, INCONSISTENT_CLUSTER_ID, DUPLICATE_VOTER, VOTER_NOT_FOUND = 7, 42, 104, 126, 127
METADATA_TOPIC = b"__cluster_metadata"


def compact(text: bytes) -> bytes:
    return bytes([len(text) + 1]) + text


class Quorum:
    def __init__(self, platform: logquake.Platform) -> None:
        host, port = platform.bootstrap_servers.split(",")[0].split(":")
        self.address = host, int(port)

    def call(self, api: int, version: int, body: bytes) -> bytes:
        request = struct.pack(">hhihx", api, version, 1, -1) + body + b"\0"
        with socket.create_connection(self.address, 60) as connection, connection.makefile("rb") as responses:
            connection.sendall(struct.pack(">i", len(request)) + request)
            return responses.read(int.from_bytes(responses.read(4), "big"))[5:]

    def followers(self) -> "dict[int, bytes]":
        """The directory id of each voter but the leader."""
        response = self.call(55, 2, b"\2" + compact(METADATA_TOPIC) + b"\2" + bytes(6))
        partition = response.split(METADATA_TOPIC, 1)[1]
        head, voter = struct.Struct(">8xi12xB"), struct.Struct(">i16s25x")
        leader, count = head.unpack_from(partition)
        voters = dict(voter.iter_unpack(partition[head.size:][:(count - 1) * voter.size]))
        del voters[leader]
        return voters

    def add(self, voter: int, directory: bytes, listener: bytes = b"CONTROLLER") -> int:
        endpoint = compact(listener) + compact(b"broker-%d" % voter) + struct.pack(">Hx", 9093)
        response = self.call(80, 0, struct.pack(">xii16sB", 30_000, voter, directory, 2) + endpoint)
        return int.from_bytes(response[4:6], "big")

    def remove(self, voter: int, directory: bytes, cluster_id: bytes = b"\0") -> int:
        response = self.call(81, 0, cluster_id + struct.pack(">i16s", voter, directory))
        return int.from_bytes(response[4:6], "big")


def test_a_voter_is_removed_and_added_again(serve: Callable[..., logquake.Platform], tmp_path: pathlib.Path) -> None:
    (tmp_path / "voters.toml").write_text(SCENARIO)
    quorum = Quorum(serve(tmp_path / "voters.toml"))
    followers = quorum.followers()
    voter, directory = min(followers.items())
    other_directory = b"x" * 16

    assert quorum.add(voter, directory) == DUPLICATE_VOTER
    assert quorum.remove(voter, other_directory) == VOTER_NOT_FOUND
    assert quorum.remove(voter, bytes(16)) == INVALID_REQUEST
    assert quorum.remove(voter, directory, compact(b"other")) == INCONSISTENT_CLUSTER_ID
    assert quorum.remove(voter, directory) == 0
    assert voter not in quorum.followers()
    assert quorum.remove(voter, directory) == VOTER_NOT_FOUND
    assert quorum.add(voter, directory, b"OTHER") == INVALID_REQUEST
    assert quorum.add(voter, other_directory) == REQUEST_TIMED_OUT
    assert quorum.add(voter, directory) == 0
    assert quorum.followers() == followers
