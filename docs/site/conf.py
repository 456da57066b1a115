"""Sphinx's settings for ./manual. The sources are the checkout's Markdown files, which also read well without it."""
import os
import re
import sys
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "fixtures/python"))

project = "logquake"
root_doc = "docs/index"
include_patterns = ["**.md", "docs/site/*.rst"]
exclude_patterns = ["build", ".*", "**/node_modules", "**/testdata", "conformance/released"]
extensions = ["myst_parser", "sphinx.ext.autodoc"]
myst_heading_anchors = 4
# Excerpts are not always valid in their language, and only the pages that the index names are in the navigation.
suppress_warnings = ["misc.highlighting_failure", "toc.not_included", "myst.header"]
autodoc_member_order = "bysource"

html_theme = "furo"
html_title = "logquake"
html_copy_source = False
html_show_copyright = False
html_extra_path = ["index.html"]

PLAYGROUND = "http://127.0.0.1:8090/"  # the address of `logquake play`
GENERATED = {"../fixtures/python": "site/python.rst", "../fixtures/java": "../java/index.html", "../logquake": "../cpp/annotated.html"}
LINK = re.compile(r"(?<!!)\[([^][]+)\]\(([^) ]+)\)")


def link_in_site(page: str, text: str, target: str) -> str:
    """Leads a link to the site's own playground or reference. A folder has no page, unless it has a README."""
    if target.startswith(PLAYGROUND):
        return f'<a href="{"../" * (page.count("/") + 1)}index.html{target.removeprefix(PLAYGROUND)}">{text}</a>'
    if page == root_doc and target in GENERATED:
        target = GENERATED[target]
        return f'<a href="{target}">{text}</a>' if target.endswith(".html") else f"[{text}]({target})"
    path = (ROOT / page).parent / target
    if not target.startswith("#") and os.path.isdir(path):
        return f"[{text}]({target}/README.md)" if (path / "README.md").exists() else text
    return f"[{text}]({target})"


def navigation_of(index: str) -> str:
    """Each section of the index becomes a part of the navigation, with the pages that it links to."""
    trees = ""
    for section in index.split("\n## ")[1:]:
        pages = dict.fromkeys(target for _, target in LINK.findall(section) if target.endswith((".md", ".rst")))
        trees += "\n".join(["", "```{toctree}", ":hidden:", f":caption: {section.splitlines()[0]}", *pages, "```", ""])
    return trees


def adapt_page(_: Any, page: str, source: list[str]) -> None:
    source[0] = LINK.sub(lambda link: link_in_site(page, link[1], link[2]), source[0])
    if page == root_doc:
        source[0] += navigation_of(source[0])


def setup(app: Any) -> None:
    app.connect("source-read", adapt_page)
