"""The page is that of `$LOGQUAKE play`, or the static site in the folder $LOGQUAKE_SITE."""
import os
import re
import subprocess
from collections.abc import Iterator

import pytest
from playground import FirefoxPage, Page, served_folder


@pytest.fixture(scope="session")
def native_address() -> Iterator[str]:
    with subprocess.Popen([os.environ["LOGQUAKE"], "play", "--port", "0"], stdout=subprocess.PIPE, text=True) as server:
        try:
            yield re.search(r"http://\S+", server.stdout.readline())[0]
        finally:
            server.terminate()


@pytest.fixture(scope="session")
def address(native_address: str) -> Iterator[str]:
    if "LOGQUAKE_SITE" not in os.environ:
        yield native_address
        return
    with served_folder(os.environ["LOGQUAKE_SITE"]) as site:
        yield site


@pytest.fixture(scope="session")
def chromium() -> Iterator[Page]:
    firefox = os.environ.get("LOGQUAKE_FIREFOX")
    opened = FirefoxPage(firefox, 1366, 768) if firefox else Page(1366, 768)
    yield opened
    opened.close()


@pytest.fixture
def page(chromium: Page, address: str) -> Iterator[Page]:
    chromium.resize(1366, 768)
    chromium.visit(address)
    chromium.set_speed(4)
    yield chromium
    chromium.run("localStorage.clear()")
    chromium.leave()
    assert not chromium.messages()  # such as a request that the page's policy has blocked
