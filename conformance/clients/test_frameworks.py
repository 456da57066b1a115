"""ORMs and migration tools run against a served platform. The programs check their own results."""
import os
import pathlib
import subprocess
import sys
from collections.abc import Callable

import pytest

import logquake
from terminal import BUILD, PROGRAMS, made

pytestmark = pytest.mark.fetched
Serve = Callable[[], logquake.Platform]
URL = "mysql://{database_user}:{database_password}@{database}/{database_name}"


def run(*command: str | pathlib.Path, **environment: str) -> None:
    subprocess.run(command, env={**os.environ, **environment}, check=True, timeout=600)


def test_python_orms(serve: Serve) -> None:
    requirements, packages = PROGRAMS / "python-orms.txt", BUILD / "python-orms"
    made(packages, requirements, sys.executable, "-m", "pip", "install", "-q", "--no-compile", "--upgrade", "--target", packages,
         "-r", requirements)
    run(sys.executable, PROGRAMS / "with_python_orms.py", URL.format(**serve().addresses), PYTHONPATH=str(packages))


def test_node_orms(serve: Serve) -> None:
    program, modules = PROGRAMS / "with_node_orms.js", BUILD / "node-orms/node_modules"
    made(modules, program, "npm", "install", "--ignore-scripts", "--no-audit", "--prefix", modules.parent,
         "mysql2@3.27.0", "typeorm@1.1.4", "sequelize@6.37.8", "knex@3.3.0")
    run("node", program, URL.format(**serve().addresses), NODE_PATH=str(modules))


@pytest.fixture(scope="module")
def spring_class_path() -> str:
    target = BUILD / "spring-orders"
    run("mvn", "-q", "-B", "-f", PROGRAMS / "spring-orders", f"-Dtarget={target}", "compile", "dependency:build-classpath",
        f"-Dmdep.outputFile={target / 'jars'}")
    return f"{target / 'classes'}:{(target / 'jars').read_text()}"


@pytest.mark.parametrize("driver, migrations", [("mariadb", "flyway"), ("mysql", "flyway"), ("mariadb", "liquibase")])
def test_spring(serve: Serve, spring_class_path: str, driver: str, migrations: str) -> None:
    at = serve().addresses
    run("java", "-XX:TieredStopAtLevel=1", "-cp", spring_class_path, "shop.Shop", f"--spring.{migrations}.enabled=true",
        f"--spring.kafka.bootstrap-servers={at['kafka']}",
        f"--spring.datasource.url=jdbc:{driver}://{at['database']}/{at['database_name']}",
        f"--spring.datasource.username={at['database_user']}", f"--spring.datasource.password={at['database_password']}",
        LIQUIBASE_ANALYTICS_ENABLED="false")
