"""Where mutants are drawn, and which swarms hunt them first."""
import re
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]

# Tests, settings, type conversion and texts for people have no protocol steps.
NOT_PROTOCOL = re.compile(r"_test|facts|_trace|title|config(_table)?$|settings|descri|definition|plugin|_types|_keys|"
                          r"four_letter|_words|statistics|zab_ensemble|zab_action|loggers|listing|column_rules|rest$|"
                          r"rest_|topic_pattern|admin$|admin_")


@dataclass(frozen=True)
class System:
    name: str
    globs: str  # below models/
    swarms: str  # a regular expression

    def files(self) -> list[Path]:
        found = (path for glob in self.globs.split() for path in (ROOT / "models").glob(f"{glob}.cc"))
        return sorted(path for path in found if not NOT_PROTOCOL.search(path.stem))


SYSTEMS = [
    System("replication", "broker/replication/* broker/log/* broker/controller/controller",
           "replication|administration"),
    System("kraft", "kraft/* broker/kraft/*", "kraft"),
    System("zookeeper", "zookeeper/zab/* zookeeper/storage/* zookeeper/serv*/* zookeeper/tree/*", "zookeeper"),
    System("groups", "groups/* broker/coordinator/group* broker/coordinator/consumer*",
           "groups|consumer-protocol|client"),
    System("transactions", "broker/transactions/* broker/coordinator/transactional*",
           "transactions|exactly-once|client"),
    System("clients", "client/*", "groups|transactions|consumer-protocol|libraries|client"),
    System("connect", "connect/worker/* connect/group/* connect/stores/*", "workers|pipeline|sources|connect"),
    System("cdc", "connect/cdc/* connect/cdc_postgres/*", "cdc"),
]
