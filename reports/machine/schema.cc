#include "reports/machine/schema.h"

#include <array>

namespace logquake::report {
namespace {

constexpr std::string_view result_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:result:1",
  "title": "result.json: one run",
  "type": "object",
  "required": ["schema_version", "verdict", "scenario", "seed", "strategy", "name", "fingerprint", "events",
               "simulated_ns", "wall_ns", "violations", "anomalies", "reproduce"],
  "properties": {
    "schema_version": {"const": 1},
    "logquake": {"type": "string", "description": "the version that ran"},
    "verdict": {"enum": ["passed", "violated", "crashed", "unknown", "nondeterministic"]},
    "scenario": {"type": "string"},
    "about": {"type": "string"},
    "seed": {"type": "integer", "minimum": 0, "maximum": 18446744073709551615},
    "strategy": {"type": "string", "description": "fifo, random:SLACK or pct:DEPTH:SLACK"},
    "defects": {"type": "array", "items": {"type": "string"}},
    "settings": {"type": "array", "items": {"type": "string"}, "description": "that the seed drew: KEY = VALUE"},
    "name": {"type": "string", "description": "the token by which `logquake replay` finds the run again"},
    "content_hash": {"type": "string", "description": "of the effective scenario"},
    "fingerprint": {"type": "string", "pattern": "^[0-9a-f]{16}$"},
    "stop": {"type": "string", "description": "why the run ended"},
    "doubts": {"type": "array", "items": {"type": "string"},
               "description": "why a run that broke nothing has proved nothing: the verdict is unknown"},
    "events": {"type": "integer", "minimum": 0},
    "facts": {"type": "integer", "minimum": 0},
    "simulated_ns": {"type": "integer", "minimum": 0},
    "wall_ns": {"type": "integer", "minimum": 0, "description": "real time; differs from run to run"},
    "counts": {"type": "object", "additionalProperties": {"type": "integer"}},
    "headline": {"type": "string", "description": "the verdict with what happened to the data, for a person"},
    "harms": {"type": "array", "description": "what happened to the data, also in a run that passed", "items": {
      "type": "object", "required": ["harm", "counts", "allowed_by"],
      "properties": {
        "harm": {"type": "string", "description": "as --forbid names it"},
        "counts": {"type": "object", "additionalProperties": {"type": "integer"}, "description": "by unit"},
        "allowed_by": {"type": "array", "items": {"type": "string"}, "description": "settings and faults"}}}},
    "flows": {"type": "array", "description": "the ledger: total is the sum of the six columns after it", "items": {
      "type": "object", "required": ["kind", "from", "to", "total"],
      "properties": {
        "kind": {"type": "string"}, "from": {"type": "string"}, "to": {"type": "string"}, "unit": {"type": "string"},
        "scopes": {"type": "array", "items": {"type": "string"}, "description": "for --forbid HARM:SCOPE"},
        "total": {"type": "integer"}, "delivered": {"type": "integer", "description": "exactly once"},
        "duplicated": {"type": "integer"}, "lost": {"type": "integer"}, "stale": {"type": "integer"},
        "pending": {"type": "integer"}, "removed": {"type": "integer", "description": "on purpose"},
        "causes": {"type": "array", "items": {"type": "object", "properties": {
          "harm": {"type": "string"}, "count": {"type": "integer"}, "allowed_by": {"type": "string"},
          "why": {"type": "string"}, "facts": {"type": "array", "items": {"type": "integer"}},
          "upstream": {"type": "boolean", "description": "another flow counts the same items"}}}},
        "not_checked": {"type": "string", "description": "why the counts mean nothing; empty where they do"}}}},
    "changed_from": {"type": "object", "description": "only of a replay that differs: what was recorded",
      "properties": {"verdict": {"type": "string"}, "fingerprint": {"type": "string"},
        "other_scenario": {"type": "boolean"}, "message": {"type": "string"}}},
    "refusals": {"type": "array", "items": {"type": "string"}, "description": "what real clients asked for in vain"},
    "nodes": {"type": "array", "items": {
      "type": "object", "required": ["name", "group"],
      "properties": {"name": {"type": "string"}, "group": {"type": "string"}}}},
    "faults": {"type": "array", "items": {
      "type": "object", "required": ["sentence", "at_ns"],
      "properties": {
        "sentence": {"type": "string"}, "when": {"type": "string"}, "at_ns": {"type": "integer"},
        "node": {"type": "string"}, "fact": {"type": "integer"},
        "trigger": {"enum": ["instant", "fact", "step", "healing"], "description": "what it waited for"},
        "where": {"type": "object", "additionalProperties": {"type": "string"},
                  "description": "the fields of the fact that it waited for"}}}},
    "promises": {"type": "array", "items": {
      "type": "object", "required": ["checker", "summary"],
      "properties": {"checker": {"type": "string"}, "clause": {"type": "string"}, "summary": {"type": "string"}}}},
    "violations": {"type": "array", "items": {
      "type": "object", "required": ["checker", "clause", "message", "at_ns", "facts"],
      "properties": {
        "checker": {"type": "string"}, "clause": {"type": "string"}, "message": {"type": "string"},
        "at_ns": {"type": "integer"},
        "facts": {"type": "array", "items": {"type": "integer"}, "description": "ids in trace.jsonl"},
        "detail": {"type": "string", "description": "lines to be shown as they are; absent where there are none"}}}},
    "anomalies": {"type": "array", "items": {
      "type": "object", "required": ["checker", "clause", "message", "count"],
      "properties": {
        "checker": {"type": "string"}, "clause": {"type": "string"}, "message": {"type": "string"},
        "count": {"type": "integer", "minimum": 1},
        "harm": {"type": "string"}, "excuse": {"type": "string", "description": "see `logquake list excuses`"},
        "allowed_by": {"type": "string"}, "scopes": {"type": "array", "items": {"type": "string"}},
        "internal": {"type": "boolean", "description": "about the platform's own topics"},
        "facts": {"type": "array", "items": {"type": "integer"}}}}},
    "pending": {"type": "array", "items": {"type": "string"}},
    "reproduce": {"type": "string", "description": "the command that brings the run back"}
  }
}
)json";

constexpr std::string_view trace_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:trace:1",
  "title": "trace.jsonl: one fact or (with --trace) one event of the kernel a line, in the order they happened",
  "type": "object",
  "required": ["id", "at_ns"],
  "oneOf": [
    {"title": "a fact", "required": ["cause", "node", "kind", "level", "sentence", "fields"]},
    {"title": "an event of the kernel, told before it takes effect", "required": ["event"]}
  ],
  "properties": {
    "id": {"type": "integer", "minimum": 1, "description": "ascending; facts and events of the kernel are numbered as one, so without --trace ids have gaps"},
    "at_ns": {"type": "integer", "minimum": 0, "description": "simulated time since the start"},
    "cause": {"type": "integer", "minimum": 0, "description": "the fact or event that led to it; 0 for none"},
    "node": {"type": "string", "description": "empty for the world outside the nodes"},
    "kind": {"type": "string", "description": "area.kebab-case"},
    "level": {"enum": ["trace", "debug", "info", "warn", "error"], "description": "trace is written with --trace or --keep trace"},
    "sentence": {"type": "string"},
    "subject": {"type": "string", "description": "whose state it tells"},
    "state": {"type": "string", "description": "the state it moved to"},
    "fields": {"type": "object"},
    "event": {"enum": ["wake", "control", "delivery", "datagram"], "description": "a task goes on; something outside all nodes; a message or a datagram arrives"},
    "task": {"type": "string", "description": "of wake: node/task"},
    "connection": {"type": "integer", "description": "of delivery: the number of the connection"}
  }
}
)json";

constexpr std::string_view messages_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:messages:1",
  "title": "messages.jsonl: one message between machines a line, in the order they arrived or were lost",
  "type": "object",
  "required": ["id", "sent_ns", "at_ns", "from", "to", "name", "text", "fate", "connection"],
  "properties": {
    "id": {"type": "integer", "minimum": 0, "description": "the event of the kernel that brought it, numbered as one with the facts; of a lost one the last event before"},
    "sent_ns": {"type": "integer", "minimum": 0, "description": "simulated time since the start"},
    "at_ns": {"type": "integer", "minimum": 0, "description": "when it arrived or was lost"},
    "from": {"type": "string"},
    "to": {"type": "string"},
    "name": {"type": "string", "description": "of an answer that of its request"},
    "text": {"type": "string", "description": "a line about what is in it; secrets are left out"},
    "answers": {"type": "integer", "description": "the id of the message that it answers"},
    "fate": {"enum": ["arrived", "arrived late", "unexpected", "lost", "under way"], "description": "unexpected: it came, but nobody there knew the connection any more"},
    "connection": {"type": "integer", "minimum": 0, "description": "numbered in a run; 0 for datagrams"}
  }
}
)json";

constexpr std::array<std::string_view, 3> schemas{"result", "trace", "messages"};
constexpr std::array<std::string_view, 3> texts{result_schema, trace_schema, messages_schema};

}  // namespace

std::span<const std::string_view> schema_names() { return schemas; }

std::string_view schema_text(std::string_view name) {
  for (std::size_t index = 0; index < schemas.size(); ++index) {
    if (schemas[index] == name) return texts[index];
  }
  return {};
}

}  // namespace logquake::report
