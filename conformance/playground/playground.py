"""The playground's page in Chromium, or in the Firefox of the folder $LOGQUAKE_FIREFOX.

If $PICTURES names a folder, `save` puts screenshots there."""
import contextlib
import functools
import http.server
import json
import os
import pathlib
import re
import sys
import tempfile
import threading
import time
import urllib.request
from collections.abc import Iterator
from typing import Any

from selenium.webdriver.firefox.service import Service as FirefoxService  # type: ignore[import-not-found]

ROOT = pathlib.Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "reports/page/test"))
import browser  # type: ignore[import-not-found]

TEXTS = "return [...document.querySelectorAll(arguments[0])].map(each => each.textContent)"
ASK_WORKER = """
    const [request, done] = arguments;
    window.worker ??= new Worker("play_worker.js", {type: "module"});
    worker.onmessage = ({data}) => done(typeof data === "string" ? JSON.parse(data) : data);
    worker.postMessage(JSON.stringify(request));
"""


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


@contextlib.contextmanager
def served_folder(folder: str) -> Iterator[str]:
    """Yields its address on loopback."""
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), functools.partial(QuietHandler, directory=folder)) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        yield f"http://127.0.0.1:{server.server_port}/"
        server.shutdown()


def ask_simulator(address: str, call: str, **request: object) -> Any:
    """Asks `logquake play` in a tab of its own, without a browser."""
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(address + "call?tab=1", json.dumps({"call": call, **request}).encode()) as response:
        return json.load(response)


class Page(browser.Browser):  # type: ignore[misc]
    narrowest = 0

    def visit(self, address: str) -> None:
        """Opens the address as a new visitor does, without the run that this tab has kept."""
        self.leave()
        self.driver.get(address)

    def leave(self) -> None:
        self.run("if (location.protocol === 'http:') addEventListener('pagehide', () => { sessionStorage.clear(); Storage.prototype.setItem = () => {} })")
        self.driver.get("about:blank")

    def kept_run(self) -> Any:
        """Returns what a reload would start from."""
        return json.loads(self.run("dispatchEvent(new Event('pagehide')); return sessionStorage['logquake.run']"))

    def texts(self, selector: str) -> list[str]:
        return list(self.run(TEXTS, selector))

    def wait_for(self, selector: str, pattern: str = "", seconds: float = 60) -> str:
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            for text in self.texts(selector):
                if re.search(pattern, text):
                    return text
            time.sleep(0.05)
        self.save("timeout")
        raise AssertionError(f"no {selector} with {pattern!r}: {self.texts(selector)}; {self.texts('#failure, #refusal, #notice')}")

    def click(self, selector: str) -> None:
        self.wait_for(selector)
        super().click(selector)

    def type(self, selector: str, text: str) -> None:
        field = self.driver.find_element("css selector", selector)
        field.clear()
        field.send_keys(text)

    def attribute(self, selector: str, name: str) -> str:
        self.wait_for(selector)
        return str(self.run("return document.querySelector(arguments[0]).getAttribute(arguments[1])", selector, name))

    def choose(self, preset: str) -> None:
        self.click(f'#preset option[value="{preset}"]')
        self.wait_for(f'.columns[data-preset="{preset}"]')

    def set_speed(self, speed: float) -> None:
        self.click(f'#speed option[value="{speed}"]')

    def set_playing(self, plays: bool) -> None:
        if ("▶" in self.wait_for("#play")) == plays:
            self.click("#play")

    def inject(self, step: str, node: str) -> None:
        self.click(f'.network [data-node="{node}"]')
        self.click(f'.faults [data-step="{step}"]')

    def now(self) -> float:
        return float(re.sub(r"[^\d.]", "", self.wait_for("#now")))

    def play_for(self, seconds: float) -> None:
        end, deadline = self.now() + seconds, time.monotonic() + 90
        self.set_playing(True)
        while self.now() < end:
            assert time.monotonic() < deadline, "time stands still"
            time.sleep(0.02)
        self.set_playing(False)

    def wait_until_idle(self) -> None:
        """Waits until the page has had all answers of the simulator."""
        self.settle()
        self.wait_for('.stage[aria-busy="false"]')

    def download(self, selector: str, path: pathlib.Path) -> None:
        self.command("Browser.setDownloadBehavior", behavior="allow", downloadPath=str(path.parent))
        self.click(selector)

    def ask_worker(self, request: dict[str, object]) -> dict[str, object]:
        """On the static site, a worker beside the page's own."""
        self.driver.set_script_timeout(600)
        return dict(self.driver.execute_async_script(ASK_WORKER, request))

    def save(self, name: str) -> None:
        if "PICTURES" in os.environ:
            self.driver.save_screenshot(f"{os.environ['PICTURES']}/{name}.png")


class FirefoxPage(Page):
    narrowest = 500

    def __init__(self, folder: str, width: int, height: int) -> None:
        options = browser.webdriver.FirefoxOptions()
        options.binary_location = f"{folder}/bin/FirefoxApp/firefox"
        options.add_argument("--headless")
        self.downloads = tempfile.TemporaryDirectory()
        options.set_preference("browser.download.folderList", 2)
        options.set_preference("browser.download.dir", self.downloads.name)
        self.driver = browser.webdriver.Firefox(service=FirefoxService(f"{folder}/bin/geckodriver", log_path=os.devnull), options=options)
        self.resize(width, height)

    def resize(self, width: int, height: int) -> None:
        self.driver.set_window_size(width, height + 85)

    def download(self, selector: str, path: pathlib.Path) -> None:
        self.click(selector)
        saved = pathlib.Path(self.downloads.name, path.name)
        browser.WebDriverWait(self.driver, 30, 0.05).until(lambda _: saved.exists() and saved.stat().st_size)
        path.write_bytes(saved.read_bytes())

    def messages(self) -> list[str]:
        """Its driver does not give the console's messages."""
        return []
