#!/usr/bin/python3
"""Makes report pages of invented runs, for tests of the page's script and for its speed: of any size, and alike each time.

usage: sample_run.py OUT.html [SECONDS]     some 90 events a second; 1800 seconds are 165,000 events
"""

import base64
import json
import pathlib
import random
import struct
import sys
import zlib

page = pathlib.Path(__file__).resolve().parent.parent
machines = ["zookeeper-1", "broker-1", "broker-2", "broker-3", "database-1", "connect-1", "producer-1", "consumer-1"]


def varints(values, delta):
    packed, last = bytearray(), 0
    for value in values:
        value, last = (value - last, value) if delta else (value, last)
        value = -2 * value - 1 if value < 0 else 2 * value
        while value > 127:
            packed.append(value & 127 | 128)
            value >>= 7
        packed.append(value)
    return bytes(packed)


class Run:
    """Collects facts and messages; block() packs them as reports/page/README.md says."""

    def __init__(self):
        self.texts, self.templates, self.kinds, self.ways = {"": 0}, {"[]": 0}, {}, {}
        self.facts, self.messages, self.faults, self.violations = [], [], [], []
        self.spans = {name: [["up", 0]] for name in machines}
        self.last_id = 0
        self.lesson = None

    def text(self, text):
        return self.texts.setdefault(text, len(self.texts))

    def template(self, parts):
        return self.templates.setdefault(json.dumps(parts), len(self.templates))

    def say(self, at, machine, kind, level, fields, sentence, subject=(), state=(), ways=()):
        """Fields: name -> value, in order; a template names them by their numbers. Returns the fact's row."""
        self.last_id += 1
        types = {int: "number", str: "text"}
        known = self.kinds.setdefault(kind, {"level": level, "fields": [[n, types.get(type(v), "json")] for n, v in fields.items()], "rows": []})
        known["rows"].append(list(fields.values()))
        told = [self.template(list(parts)) for parts in (sentence, subject, state)]
        numbers = [self.ways.setdefault(way, len(self.ways)) for way in ways]
        self.facts.append((self.last_id, at, machines.index(machine) if machine else -1, list(self.kinds).index(kind), told, numbers))
        return len(self.facts) - 1

    def send(self, at, took, sender, receiver, name, text="", answers=None, fate=0):
        self.last_id += 1
        row = len(self.messages)
        ends = [machines.index(sender), machines.index(receiver)]
        self.messages.append((self.last_id, at, took, *ends, self.text(name), self.text(text), 0 if answers is None else row - answers, fate, 1))
        return row

    def block(self, end, verdict):
        columns, packed = [], bytearray()

        def put(name, values, delta=False):
            column = varints(values, delta)
            columns.append({"name": name, "count": len(values), "delta": delta, "bytes": len(column)})
            packed.extend(column)

        for index, (name, delta) in enumerate([("id", True), ("at", True), ("machine", False), ("kind", False)]):
            put("fact." + name, [fact[index] for fact in self.facts], delta)
        put("fact.cause", [0] * len(self.facts))
        for index, name in enumerate(["sentence", "subject", "state"]):
            put("fact." + name, [fact[4][index] for fact in self.facts])
        put("fact.ways", [len(fact[5]) for fact in self.facts])
        put("way.of", [way for fact in self.facts for way in fact[5]])
        put("way.thread", [0] * len(self.ways))
        put("way.name", [self.text(way) for way in self.ways])
        for kind, known in self.kinds.items():
            for index, (name, kind_of) in enumerate(known["fields"]):
                values = [row[index] for row in known["rows"]]
                if kind_of == "json":
                    values = [json.dumps(value) for value in values]
                put(f"{kind}/{name}", values if kind_of == "number" else [self.text(value) for value in values], kind_of == "number")
        names = ["id", "at", "took", "from", "to", "name", "text", "answers", "fate", "connection"]
        for index, name in enumerate(names):
            put("message." + name, [message[index] for message in self.messages], index < 2)
        header = {
            "version": 1,
            "run": {"scenario": "sample", "about": "An invented run.", "seed": "1", "name": "sample", "verdict": verdict, "stop": "", "logquake": "0",
                    "command": "logquake run sample", "end": end, "facts": len(self.facts), "messages": len(self.messages)},
            "thinned": None,
            "machines": [{"name": name, "group": name.split("-")[0], "spans": self.spans[name]} for name in machines],
            "texts": list(self.texts),
            "kinds": [{"name": name, "level": known["level"], "ends": False, "fields": [{"name": n, "type": t} for n, t in known["fields"]]}
                      for name, known in self.kinds.items()],
            "templates": [json.loads(parts) for parts in self.templates],
            "views": views, "threads": ["row"], "faults": self.faults, "promises": [],
            "violations": self.violations, "anomalies": [], "lesson": self.lesson, "columns": columns,
        }
        text = json.dumps(header, ensure_ascii=False, separators=(",", ":")).encode()
        return struct.pack("<I", len(text)) + text + bytes(packed)


def column(number, before=""):
    return {"column": number, "before": before}


views = [
    {"name": "topics", "tab": "topics", "command": "kafka-topics.sh --describe", "by_machine": False,
     "columns": ["partition", "Topic", "Partition", "Leader", "Isr", "End"], "key": [0], "sort": [0],
     "rules": [{"kind": "broker.leader-elected", "do": "set", "set": [[0, 0, "partition"], [3, 0, "leader"], [4, 0, "isr"]]},
               {"kind": "broker.batch-appended", "do": "set", "set": [[0, 0, "partition"], [5, 0, "last_offset"]]}],
     "computed": [{"column": 1, "cut": 0, "at": "-", "side": "before"}, {"column": 2, "cut": 0, "at": "-", "side": "after"}],
     "print": {"as": "lines", "between": "\n", "groups": None,
               "line": ["Topic: ", column(1), "\tPartition: ", column(2), "\tLeader: ", column(3), "\tIsr: ", column(4), "\tEnd: ", column(5)]}},
    {"name": "tables", "tab": "select", "command": "select * from", "by_machine": False, "columns": ["table", "key"], "key": [0, 1], "sort": [0, 1],
     "rules": [{"kind": "database.row-inserted", "do": "set", "set": [[0, 0, "table"], [1, 0, "key"], ["*", 0, "row"]]}],
     "computed": [], "print": {"as": "box", "shown": ["*"], "split": 0}},
]


lesson = {
    "number": 7, "question": {"en": "The leader of `orders` dies: do new rows wait?", "ko": "`orders`의 리더가 죽으면 새 행은 기다릴까요?"},
    "answers": [{"en": "No", "ko": "아니요"}, {"en": "Yes, until there is a new one", "ko": "네, 새 리더가 나올 때까지 기다립니다", "right": True}], "given": 0,
    "why": {"en": "Only the leader takes records.", "ko": "레코드는 리더만 받습니다."},
    "task": {"en": "Make the wait shorter.", "ko": "기다리는 시간을 줄여 보세요."},
}


def invent(seconds, fails=True, dies=True, teaches=False):
    """Rows are inserted, carried to a broker, copied by the others. Broker-3 leads until it dies at a third of the time;
    a second passes until broker-2 leads, and what was inserted meanwhile waits for it."""
    run, chance = Run(), random.Random(7)
    end, death, back = seconds * 1_000_000, seconds * 333_333, seconds * 600_000
    if not dies:
        death = end
    else:
        run.spans["broker-3"] += [["down", death], ["up", back]]
    leader, offset, row, fault, elected = "broker-3", 0, 0, None, None
    elect = lambda at, which, isr: run.say(at, which, "broker.leader-elected", 2, {"partition": "orders-0", "leader": int(which[-1]), "isr": isr},
                                           ["broker ", 1, " leads ", 0, ", in sync ", 2], ["partition ", 0], ["leader ", 1])
    elect(1000, leader, [3, 2, 1])
    waiting = []
    for at in range(10_000, end, 100_000):
        if fault is None and at > death:
            fault = run.say(death, "", "fault.struck", 3, {"what": "broker-3 loses power"}, [0])
            run.faults.append({"sentence": "broker-3 loses power", "when": "at a third", "at": death, "machine": 3, "fact": fault})
            leader = None
        if leader is None and at > death + 1_000_000:
            leader = "broker-2"
            elected = elect(at, leader, [2, 1])
        row += 1
        way = [f"mydb.orders id={row}"]
        run.say(at, "database-1", "database.row-inserted", 2,
                {"table": "mydb.orders", "key": str(row), "row": [{"column": "id", "value": str(row)}, {"column": "city", "value": "서울"}]},
                [0, " has a new row ", 1], ways=way)
        waiting.append(way)
        ask = run.send(at + 900, 300, "connect-1", "database-1", "SELECT", f"select * from orders where id > {row - 1}")
        run.send(at + 1400, 350, "database-1", "connect-1", "SELECT", "1 row", ask)
        run.say(at + 1410, "connect-1", "connect.record-read", 1, {"table": "mydb.orders", "key": str(row)}, ["read ", 1, " of ", 0], ways=way)
        if leader is None:
            run.send(at + 2100, 300, "connect-1", "broker-3", "Produce", "orders-0: 1 record", fate=3)
            continue
        put = run.send(at + 2100, chance.randrange(200, 500), "connect-1", leader, "Produce", f"orders-0: {len(waiting)} records")
        for way in waiting:
            run.say(at + 2150, leader, "broker.batch-appended", 1, {"partition": "orders-0", "last_offset": offset}, [0, " holds offset ", 1], ["partition ", 0], ways=way)
            offset += 1
        waiting = []
        for follower in ("broker-1", "broker-2"):
            if follower != leader:
                fetch = run.send(at + 2600, 280, follower, leader, "Fetch", "orders-0")
                run.send(at + 3100, 290, leader, follower, "Fetch", "orders-0: 1 record", fetch)
        run.send(at + 3600, 260, leader, "connect-1", "Produce", "", put)
    if teaches:
        says = [(fault, "The leader loses its power.", "리더의 전원이 나갑니다."), (elected, "Another one leads.", "새 리더가 나옵니다."),
                (None, "The old leader takes over again.", "예전 리더가 다시 맡습니다.")]
        places = [{} if fact is None else {"at": run.facts[fact][1]} for fact, _, _ in says]
        run.lesson = {**lesson, "seed": "1", "stations": [{"fact": -1 if fact is None else fact, **place, "say": {"en": en, "ko": ko}}
                                                          for place, (fact, en, ko) in zip(places, says)]}
    if fails:
        last = run.say(end, "consumer-1", "check.failed", 4, {"partition": "orders-0"}, ["a record of ", 0, " is gone"])
        run.violations.append({"checker": "nothing-is-lost", "clause": "", "message": "a record is gone", "detail": "", "at": end, "facts": [last], "ways": []})
    return run.block(end, "violated" if fails else "passed")


def write(path, block, other=None):
    carried = "".join(f'<script type="application/octet-stream" id="{name}">{base64.b64encode(zlib.compress(one)).decode()}</script>'
                      for name, one in (("run", block), ("other-run", other)) if one)
    style = (page.parent / "html/html_style.h").read_text().split('R"css(')[1].split(')css"')[0]
    pathlib.Path(path).write_text(f"""<!doctype html><html lang="en"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:">
<link rel="icon" href="data:,"><title>sample</title><style>{style}{(page / "page.css").read_text()}</style></head><body><main>
<header class="card banner tone-bad"><div class="verdict"><span data-ko="불변식 위반">violated</span></div><h1>sample</h1><p>An invented run.</p></header>
<div id="picture"></div><h2 id="story"><span data-ko="타임라인">Timeline</span></h2>
<p data-fact="0">0.001s broker-3 leads</p><p id="told">What happened stands here without script. <a class="clause" href="#K-1">K-1</a></p>
<details id="K-1"><summary><span class="clause">K-1</span> Leaders lead.</summary><p>And followers follow.</p></details></main>{carried}<script>{(page / "page.js").read_text()}</script></body></html>""")


if __name__ == "__main__":
    write(sys.argv[1], invent(int(sys.argv[2]) if len(sys.argv) > 2 else 60))
