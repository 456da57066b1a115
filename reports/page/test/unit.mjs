// The pure functions of the playground and its pictures.
import assert from "node:assert/strict";
import test from "node:test";
import * as korean from "korean";
import { event_in_korean, state_in_korean } from "../src/data/korean";
import { first_prompt, interpret } from "../src/play/console_input";
import { presets } from "../src/play/presets";
import { english } from "../src/play/english";
import { ranges } from "../src/scene/parts";
import { compare, struct_field } from "../src/scene/pipeline";
import { gap, shown_offsets } from "../src/scene/replication";
import { Scene } from "../src/scene/scene";
import { scene_words } from "../src/scene/words";
import { words_in } from "../src/words";

function scene_of(...facts) {
  const scene = new Scene();
  facts.forEach(([kind, node, fields], at_ns) => scene.apply({ at_ns, kind, node, fields }));
  return scene;
}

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

test("ranges name exactly their numbers", () => assert.equal(ranges([9, 3, 5, 4, 4, 11]), "3–5, 9, 11"));

test("only acknowledged records from a new leader's start on are lost, also late ones", () => {
  const partition = "t-0";
  const ack = (epoch, offset, acks = 1) => ["broker.produce-acknowledged", "", { partition, epoch, base_offset: offset, last_offset: offset, acks }];
  const { replication } = scene_of(
    ["broker.leader-elected", "", { partition, leader: 1, epoch: 0 }],
    ack(0, 0), ack(0, 1), ack(0, 2, 0),
    ["broker.became-leader", "", { partition, epoch: 1, epoch_start: 1 }],
    ack(1, 1), ack(0, 3),
  );
  assert.deepEqual(replication.partitions.get(partition).lost.map(({ offset, epoch }) => [offset, epoch]), [[1, 0], [3, 0]]);
});

test("a chain of voters is one side, and has a majority only if one of them reaches it", () => {
  const voters = ["a", "b", "c", "d", "e", "f"];
  const sides = (is_cut) => {
    const directions = voters.flatMap((one, i) => voters.filter((_, j) => i < j && is_cut(i, j)).map((other) => [one, other]));
    const { network } = scene_of(...voters.map((node) => ["node.started", node, { node }]), ["network.blocked", "", { directions }]);
    return network.sides(voters).map(({ nodes, has_majority }) => [nodes.join(""), has_majority]);
  };
  assert.deepEqual(sides((i, j) => j > i + 1), [["abcdef", false]]);
  assert.deepEqual(sides((i, j) => i < 2 && j >= 2), [["cdef", true], ["ab", false]]);
  assert.deepEqual(sides((i, j) => i < 3 && j >= 3), [["abc", false], ["def", false]]);
});

test("links follow a node's group, whatever the user has named it", () => {
  const { network } = scene_of(["node.grouped", "", { node: "shop-db", group: "database" }]);
  assert.deepEqual(["connect-1", "billing-1", "broker-1"].map((node) => network.are_linked("shop-db", node)), [true, true, false]);
  assert.ok(network.are_linked("broker-1", "billing-1"));
});

test("a target row is stale only if its source row once had its values", () => {
  const row = (kind, table, key, id, status) => [`database.row-${kind}`, "database-1",
    { table, key, key_before: key, row: [{ column: "id", value: id }, { column: "status", value: status }] }];
  const source = (kind, id, status) => row(kind, "shop.t", id, id, status);
  const copy = (key, id, status) => row("inserted", "copy.t", key, id, status);
  const { tables } = scene_of(
    ...["1", "2", "3", "4", "5"].map((id) => source("inserted", id, "new")),
    source("updated", "1", "paid"), source("deleted", "2", "new"),
    copy("a", "1", "new"), copy("b", "2", "new"), copy("c", "3", "new"), copy("d", "3", "new"), copy("e", "4", "NEW"),
  );
  const states = compare(tables.all.get("shop.t"), tables.all.get("copy.t")).map(({ key, state }) => `${key} ${state}`);
  assert.deepEqual(states, ["1 stale", "2 deleted", "3 equal", "3 duplicate", "4 equal", "5 missing"]);
});

test("a field of a change event is that of its new row", () => {
  const event = "Struct{before=Struct{id=1,name=a},after=Struct{id=1,name=b},source=Struct{name=cdc},op=u}";
  assert.deepEqual(["id", "name", "age"].map((name) => struct_field(event, name)), ["1", "b", undefined]);
});

test("the console follows the prompts of tutorials", () => {
  let prompt = first_prompt;
  const step = (line) => {
    const next = interpret(line, prompt, "database-1");
    prompt = next.prompt;
    return next.step?.replace(" within=0s", "");
  };
  assert.equal(step("$ kafka-topics.sh --list"), "shell operator-1: kafka-topics.sh --list");
  assert.equal(step('mysql -u root -ptest1357 shop -e "select 1"'), "query database-1 use=shop: select 1");
  assert.equal(step("mariadb -u root -p"), undefined);
  assert.equal(step("use mydb;"), "query database-1: use mydb;");
  assert.equal(step("mysql> commit;"), "query database-1 use=mydb: commit;");
  assert.equal(step("exit"), undefined);
  assert.equal(step(".\\bin\\windows\\kafka-console-producer.bat --topic t"), undefined);
  assert.equal(step("exit"), "shell operator-1: .\\bin\\windows\\kafka-console-producer.bat --topic t\n>exit");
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
