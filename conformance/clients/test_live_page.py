"""The live page in Chromium. With $PICTURES naming a folder, it leaves what it saw there."""
import os
import sys

import pytest

from conftest import ROOT
from terminal import Terminal

sys.path.insert(0, str(ROOT / "reports/page/test"))
import browser  # noqa: E402


@pytest.mark.parametrize("width", [1440, 390])
def test_follows_the_platform_and_strikes_it(serve, width, tmp_path):
    platform = serve(speed="10x")
    with Terminal(platform.addresses, tmp_path) as terminal:
        terminal.run("seq 5 | kcat -b $KAFKA -P -t orders; kcat -b $KAFKA -G '<img src=x>' -X auto.offset.reset=earliest -c 3 -q orders")
    page = browser.Browser(width, 900)
    try:
        def find(selector):
            return browser.WebDriverWait(page.driver, 60, 0.05).until(lambda _: page.driver.find_elements("css selector", selector))[0]

        def press(label):
            next(each for each in page.driver.find_elements("css selector", "#deeds button") if each.text == label).click()

        page.driver.get(platform.addresses["control"])
        find('[data-name="broker-1"]').click()
        find('[data-name="zookeeper-1"]').click()
        press("cut")
        find('.link.cut[data-ends="zookeeper-1 broker-1"]')
        find('[data-name="zookeeper-1"]').click()
        press("kill")
        find('.machine.down[data-name="broker-1"]')
        platform.wait("isr of orders-0 = 2")
        find("#tables td.bad")
        assert "<img src=x>" in find("#tables").text and not page.driver.find_elements("css selector", "img")
        assert page.run("return document.documentElement.scrollWidth <= innerWidth")
        if "PICTURES" in os.environ:
            page.resize(width, page.run("return document.documentElement.scrollHeight"))
            page.driver.save_screenshot(f"{os.environ['PICTURES']}/live-{width}.png")
        press("heal all")
        platform.wait("state of broker-1 = up")
        assert not page.driver.get_log("browser")
    finally:
        page.close()
