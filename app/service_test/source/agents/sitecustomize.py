"""Prints the line of each call from the project's code into a library. See ../agents.h."""
from __future__ import annotations

import functools
import glob
import importlib.machinery
import importlib.util
import os
import sys
import sysconfig
import threading
from types import FrameType
from typing import Any

SENDS = {"produce", "produce_batch", "send", "send_and_wait", "send_batch"}
OTHERS = {"commit": "commit", "commit_async": "commit", "store_offsets": "commit", "commit_transaction": "commit",
          "commit_sync": "commit", "acknowledge": "commit", "subscribe": "subscribe"}
HERE = os.path.dirname(__file__)
LIBRARIES = (HERE, "<", sysconfig.get_path("stdlib"))
last_line = ""


def installed_from_source() -> set[str]:
    """The files that `pip install .` has copied."""
    files = set()
    for folder in sys.path:
        for origin in glob.glob(os.path.join(glob.escape(folder), "*.dist-info", "direct_url.json")):
            with open(os.path.join(os.path.dirname(origin), "RECORD"), encoding="utf-8") as record:
                files |= {os.path.join(folder, line.split(",")[0]) for line in record}
    return files


INSTALLED = installed_from_source()


@functools.lru_cache(maxsize=None)  # noqa: UP033, because functools.cache needs Python 3.9
def is_own(path: str) -> bool:
    return path in INSTALLED or not (path.startswith(LIBRARIES) or "-packages/" in path)


def kind_of(module: str, function: str) -> str:
    """confluent-kafka's classes are in the module cimpl."""
    if function in SENDS and ("cimpl" in module or ("kafka" in module and "producer" in module)):
        return "send"
    return OTHERS.get(function, "call") if "cimpl" in module or "kafka" in module else "call"


def report(kind: str, frame: FrameType | None) -> None:
    global last_line
    own: list[str] = []
    while frame is not None and len(own) < 2:
        if is_own(frame.f_code.co_filename):
            own.append(f"\t{os.path.abspath(frame.f_code.co_filename)}:{frame.f_lineno}")
        frame = frame.f_back
    if not own:
        return
    line = f"logquake-site {kind}{''.join(own)}\n"
    if kind != "call" or line != last_line:
        os.write(2, line.encode(errors="replace"))
    last_line = line


def on_event(frame: FrameType, event: str, argument: Any) -> None:
    if event == "c_call":
        name = argument.__name__
        owners = type(argument.__self__).__mro__ if name in SENDS or name in OTHERS else ()
        kind = kind_of(" ".join(each.__module__ for each in owners), name)
        if kind != "call" or is_own(frame.f_code.co_filename):
            report(kind, frame)
        return
    caller = frame.f_back
    if caller is None or event not in ("call", "return"):
        return
    is_inside, is_from_inside = is_own(frame.f_code.co_filename), is_own(caller.f_code.co_filename)
    if event == "call" and not is_inside:
        kind = kind_of(frame.f_globals.get("__name__") or "", frame.f_code.co_name)
        if kind != "call" or is_from_inside:
            report(kind, caller)
    elif event == "return" and is_inside and not is_from_inside:
        report("call", caller)  # a library goes on after a callback, such as a column's default


def run_hidden_sitecustomize() -> None:
    found = importlib.machinery.PathFinder.find_spec("sitecustomize", [each for each in sys.path if each != HERE])
    if found is not None and found.loader is not None:
        found.loader.exec_module(importlib.util.module_from_spec(found))


run_hidden_sitecustomize()
threading.setprofile(on_event)
sys.setprofile(on_event)
