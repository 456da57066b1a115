// The pure functions of the playground and its pictures.
import assert from "node:assert/strict";
import test from "node:test";
import * as korean from "korean";
import { event_in_korean, state_in_korean } from "../src/data/korean";
import { interpret, is_incomplete } from "../src/play/console_input";
import { english } from "../src/play/english";
import { folded } from "../src/play/folded_events";
import { presets } from "../src/play/presets";
import { new_terminal } from "../src/play/terminal";
import { gap, shown_offsets } from "../src/scene/columns";
import { Film } from "../src/scene/film";
import { ranges } from "../src/scene/parts";
import { scene_words } from "../src/scene/words";
import { words_in } from "../src/words";

test("the columns of a log ascend, fit, and show its end and its anchor", () => {
  for (let count = 5; count < 25; count++)
    for (let end = 0; end < 60; end++)
      for (let anchor = 0; anchor <= end; anchor++) {
        const shown = shown_offsets(end, count, anchor);
        const offsets = shown.filter((offset) => offset !== gap);
        assert.ok(shown.length <= count && offsets.includes(end) && offsets.includes(anchor), `${end} ${count} ${anchor}`);
        assert.ok(offsets.every((offset, place) => place === 0 || offset > offsets[place - 1]));
      }
});

test("ranges name exactly their offsets", () =>
  assert.equal(ranges([[9, 9], [3, 4], [4, 5], [11, 11]].map(([first, last]) => ({ first, last }))), "3–5, 9, 11"));

test("a film gives the picture of any instant, and a whole frame replaces everything", () => {
  const film = new Film();
  film.add({ at_ns: 1, changes: { metrics: { a: 1, b: 0 } } });
  film.add({ at_ns: 5, changes: { metrics: { a: null, c: 3 } } });
  film.add({ at_ns: 9, is_whole: true, changes: { metrics: { c: 4 } } });
  assert.deepEqual([9, 0, 4, 5].map((at_ns) => Object.fromEntries(film.at(at_ns).metrics)), [{ c: 4 }, {}, { a: 1, b: 0 }, { b: 0, c: 3 }]);
});

test("repeated events are folded, but not across a fault", () => {
  const failure = (offset) => ({ node: "consumer-1", kind: "failed", sentence: `could not commit ${offset}` });
  const lines = folded([failure(1), { kind: "fault.struck", sentence: "kill" }, failure(2), { kind: "elected", sentence: "leader" }, failure(3)]);
  assert.deepEqual(lines.map(({ fact, times }) => `${times} ${fact.sentence}`), ["2 could not commit 3", "1 leader", "1 kill", "1 could not commit 1"]);
});

function console_on(nodes) {
  let terminal = new_terminal;
  return (line) => {
    assert.ok(!is_incomplete(line, terminal), line);
    const { steps, printed, change } = interpret(line, terminal, { nodes: new Map(Object.entries(nodes)) }, english);
    terminal = { ...terminal, ...change };
    return steps?.join("|").replace(" within=0s", "") ?? printed;
  };
}

test("the console follows the prompts of tutorials", () => {
  const enter = console_on({ db: { tier: "database" } });
  assert.equal(enter("$ kafka-topics.sh --list"), "shell operator-1: kafka-topics.sh --list");
  assert.equal(enter('mysql -u root -ptest1357 shop -e "select 1"'), "query db use=shop: select 1");
  assert.equal(enter("mariadb -u root -p shop"), "query db: use shop;");
  assert.equal(enter("mysql> commit;"), "query db: commit;");
  assert.equal(enter("exit"), "");
  assert.equal(enter("psql -p 5432 -U postgres shop"), "");
  assert.equal(enter("shop=# select 1;"), "query db use=shop: select 1;");
  assert.equal(enter("\\q"), "");
  assert.equal(enter(".\\bin\\windows\\kafka-console-producer.bat --topic t"), "");
  assert.equal(enter("exit"), "shell operator-1: .\\bin\\windows\\kafka-console-producer.bat --topic t\n>exit");
});

test("the console keeps files, and waits for the rest of a command", () => {
  const enter = console_on({});
  const file = 'cat > a.json <<EOF\n{"name": "a"}\nEOF';
  assert.equal(enter(file), "");
  assert.equal(enter("cat a.json"), '{"name": "a"}\n');
  assert.equal(enter("curl -d @a.json localhost:8083"), `shell operator-1: ${file}\ncurl -d @a.json localhost:8083`);
  for (const start of ["cat > a <<EOF\nx", "curl ^", "curl `", '{"name":']) assert.ok(is_incomplete(start, new_terminal), start);
});

test("the console starts, finds and stops servers", () => {
  const enter = console_on({ "broker-1": { tier: "broker", state: "up" }, "broker-2": { tier: "broker", state: "down" } });
  assert.equal(enter("$KAFKA_HOME/bin/kafka-server-start.sh $KAFKA_HOME/config/server.properties"), "start broker-2");
  assert.equal(enter("bin/kafka-server-stop.sh"), "kill broker-1");
  assert.equal(enter(`kill -9 ${/java +(\d+)/.exec(enter("lsof -i :9092"))[1]}`), "kill broker-1");
});

test("an event is rendered from its fields, and a special case has its own template", () => {
  const fields = { partition: "t-0", leader: 2, epoch: 5, isr: [2] };
  const field = (name) => fields[name];
  assert.match(event_in_korean("broker.leader-elected", field), /^t-0 파티션의 리더로 2번 브로커를/);
  assert.match(state_in_korean("broker.leader-elected", field), /^리더 2, 에포크 5/);

  fields.leader = -1;
  assert.match(event_in_korean("broker.leader-elected", field), /^t-0 파티션에 리더가 없습니다/);
  assert.equal(event_in_korean("plugin.event", field), null);
});

test("only a field of a closed set is translated", () => {
  const fields = { client: "closed", why: "closed" };
  assert.match(event_in_korean("zookeeper.connection-closed", (name) => fields[name]), /^closed 클라이언트[^a-z]*$/);
});

test("the catalogue has exactly the page's own words", () => {
  const of_presets = presets.flatMap(({ title, suggestion }) => [title.en, suggestion.en]);
  const used = {
    report: Object.values(words_in("en")),
    scene: Object.values(scene_words("en")),
    playground: [...Object.values(english), ...of_presets],
  };
  for (const [context, texts] of Object.entries(used)) assert.deepEqual(new Set(Object.keys(korean[context])), new Set(texts));
});
