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
    "settings": {"type": "array", "items": {"type": "string"}, "description": "settings that the seed picked at random: KEY = VALUE"},
    "name": {"type": "string", "description": "the run's identifier for `logquake replay`"},
    "content_hash": {"type": "string", "description": "hash of the effective scenario"},
    "fingerprint": {"type": "string", "pattern": "^[0-9a-f]{16}$"},
    "stop": {"type": "string", "description": "why the run ended"},
    "doubts": {"type": "array", "items": {"type": "string"},
               "description": "why a run without violations is inconclusive (verdict unknown)"},
    "environment": {"type": "object", "description": "of real servers: kafka, connectors, java, processor and start"},
    "doubt_kinds": {"type": "array", "description": "one for each of the doubts",
                    "items": {"enum": ["no-work", "not-checked", "unexplained", "inconsistent"]}},
    "causes": {"type": "array", "description": "the cause of each finding, and how it is known", "items": {
      "type": "object", "required": ["harm", "where", "evidence", "cause", "faults", "workloads", "cure", "seed", "runs"],
      "properties": {"evidence": {"enum": ["traced", "tested", "unknown"]},
                     "cure": {"type": "array", "description": "assignments for --set that end the harm"}}}},
    "explanations": {"type": "array", "description": "for each harm, the worst first: what happened, why, and what to do", "items": {
      "type": "object", "required": ["harm", "title", "what", "why", "action"]}},
    "account": {"type": "object", "required": ["at_end", "troubles", "exercised", "chains"],
      "description": "what is unhealthy at the end, the trouble that repeats, and the events that led to each harm; see docs/metrics.md"},
    "series": {"type": "array", "items": {"type": "object", "required": ["name", "labels", "at_ms", "values"]},
      "description": "only in the stored file: each change of each metric"},
    "links": {"type": "array", "description": "the final state of each client, connector, application and replica", "items": {
      "type": "object", "required": ["link", "state", "error", "dead"],
      "properties": {
        "link": {"type": "string"}, "state": {"enum": ["working", "waiting", "retrying", "failed"]},
        "error": {"type": "string", "description": "its own error, or what it waits for"},
        "since_ns": {"type": "integer", "description": "0 if not known"}, "allowed_by": {"type": "string"},
        "dead": {"type": "boolean", "description": "it moves no more data until an operator intervenes"}}}},
    "events": {"type": "integer", "minimum": 0},
    "facts": {"type": "integer", "minimum": 0},
    "simulated_ns": {"type": "integer", "minimum": 0},
    "wall_ns": {"type": "integer", "minimum": 0, "description": "real time; differs from run to run"},
    "counts": {"type": "object", "additionalProperties": {"type": "integer"}},
    "headline": {"type": "string", "description": "human-readable verdict, with any data loss or duplicates"},
    "harms": {"type": "array", "description": "what happened to the data, also in a run that passed", "items": {
      "type": "object", "required": ["harm", "counts", "allowed_by"],
      "properties": {
        "harm": {"type": "string", "description": "the anomaly class, as in --forbid"},
        "counts": {"type": "object", "additionalProperties": {"type": "integer"}, "description": "by unit"},
        "allowed_by": {"type": "array", "items": {"type": "string"}, "description": "the settings and faults that allow it"},
        "by_program": {"type": "integer", "description": "how many of the counts a bug in your program caused; absent if none"}}}},
    "flows": {"type": "array", "description": "record counts per data flow: total is the sum of the six columns after it", "items": {
      "type": "object", "required": ["kind", "from", "to", "total"],
      "properties": {
        "kind": {"type": "string"}, "from": {"type": "string"}, "to": {"type": "string"}, "unit": {"type": "string"},
        "scopes": {"type": "array", "items": {"type": "string"}, "description": "for --forbid HARM:SCOPE"},
        "total": {"type": "integer"}, "delivered": {"type": "integer", "description": "exactly once"},
        "duplicated": {"type": "integer"}, "lost": {"type": "integer"}, "stale": {"type": "integer"},
        "pending": {"type": "integer"}, "removed": {"type": "integer", "description": "removed on purpose, for example by a filter or compaction"},
        "causes": {"type": "array", "items": {"type": "object", "properties": {
          "harm": {"type": "string"}, "count": {"type": "integer"}, "allowed_by": {"type": "string"},
          "cause": {"type": "string", "description": "a name for allowed_by that does not change with its wording"},
          "why": {"type": "string"}, "facts": {"type": "array", "items": {"type": "integer"}},
          "upstream": {"type": "boolean", "description": "another flow counts the same items"}}}},
        "not_compared": {"type": "array", "items": {"type": "string"}, "description": "columns of a copy whose values are not compared"},
        "not_checked": {"type": "string", "description": "why this flow could not be checked; empty if the counts are valid"}}}},
    "changed_from": {"type": "object", "description": "the recorded result; present only if a replay differs from it",
      "properties": {"verdict": {"type": "string"}, "fingerprint": {"type": "string"},
        "other_scenario": {"type": "boolean"}, "message": {"type": "string"}}},
    "covers": {"type": "object", "required": ["files", "guessed", "left_out"],
      "description": "lists of texts: the files that the result rests on, what was guessed, what was left out, and optionally `notices` on what the user asked for and did not get"},
    "pipeline": {"type": "object", "required": ["parts", "arrows"],
      "description": "topics, tables, queues and their clients, with the settings that decide delivery and their origins"},
    "programs": {"type": "array", "description": "what the requests of each [[program]] showed", "items": {
      "type": "object", "required": ["name", "consumers", "producers"],
      "properties": {
        "name": {"type": "string"},
        "consumers": {"type": "array", "items": {"type": "object", "properties": {
          "group": {"type": "string", "description": "empty for partitions that are read without a group"},
          "topics": {"type": "array", "items": {"type": "string"}},
          "session_timeout_ms": {"type": "integer"}, "isolation_level": {"type": "string"},
          "commit_order": {"enum": ["after-write", "before-write", "mixed", "in-transaction", "none", "unknown"]},
          "commits_after_write": {"type": "integer"}, "commits_before_write": {"type": "integer"}}}},
        "producers": {"type": "array", "items": {"type": "object", "properties": {
          "topic": {"type": "string"}, "acks": {"type": "string"},
          "idempotent": {"type": "boolean"}, "transactional": {"type": "boolean"}}}}}}},
    "refusals": {"type": "array", "items": {"type": "string"}, "description": "requests of real clients that were rejected"},
    "nodes": {"type": "array", "items": {
      "type": "object", "required": ["name", "group"],
      "properties": {"name": {"type": "string"}, "group": {"type": "string"}}}},
    "faults": {"type": "array", "items": {
      "type": "object", "required": ["sentence", "at_ns"],
      "properties": {
        "sentence": {"type": "string"}, "when": {"type": "string"}, "at_ns": {"type": "integer"},
        "node": {"type": "string"}, "fact": {"type": "integer"},
        "trigger": {"enum": ["instant", "fact", "step", "healing"], "description": "what triggered the fault"},
        "where": {"type": "object", "additionalProperties": {"type": "string"},
                  "description": "the field values that the triggering trace event had to match"}}}},
    "promises": {"type": "array", "items": {
      "type": "object", "required": ["checker", "summary"],
      "properties": {"checker": {"type": "string"}, "clause": {"type": "string"}, "summary": {"type": "string"}}}},
    "violations": {"type": "array", "items": {
      "type": "object", "required": ["checker", "clause", "message", "at_ns", "facts"],
      "properties": {
        "checker": {"type": "string"}, "clause": {"type": "string"}, "message": {"type": "string"},
        "at_ns": {"type": "integer"},
        "facts": {"type": "array", "items": {"type": "integer"}, "description": "ids in trace.jsonl"},
        "detail": {"type": "string", "description": "optional preformatted text"},
        "allow": {"type": "string", "description": "the value for --allow, if the harm fails by default"}}}},
    "phrases": {"type": "array", "items": {"type": "object", "required": ["text"]},
      "description": "only in the stored file: the template and arguments of each message, for translation"},
    "first_start": {"type": "boolean", "description": "the faults did not wait for a settled platform"},
    "anomalies": {"type": "array", "items": {
      "type": "object", "required": ["checker", "clause", "message", "count"],
      "properties": {
        "checker": {"type": "string"}, "clause": {"type": "string"}, "message": {"type": "string"},
        "count": {"type": "integer", "minimum": 1},
        "harm": {"type": "string"}, "excuse": {"type": "string", "description": "see `logquake list excuses`"},
        "allowed_by": {"type": "string"}, "scopes": {"type": "array", "items": {"type": "string"}},
        "entry": {"type": "string", "description": "the name of allowed_by in the catalogue of causes"},
        "unit": {"type": "string"}, "item": {"type": "string", "description": "either says what is counted"},
        "internal": {"type": "boolean", "description": "concerns internal topics only"},
        "facts": {"type": "array", "items": {"type": "integer"}}}}},
    "pending": {"type": "array", "items": {"type": "string"}},
    "reproduce": {"type": "string", "description": "the command that reproduces the run"}
  }
}
)json";

constexpr std::string_view trace_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:trace:1",
  "title": "trace.jsonl: one trace event or (with --trace) scheduler event per line, in the order they happened",
  "type": "object",
  "required": ["id", "at_ns"],
  "oneOf": [
    {"title": "a trace event", "required": ["cause", "node", "kind", "level", "sentence", "fields"]},
    {"title": "a scheduler event, recorded before it takes effect", "required": ["event"]}
  ],
  "properties": {
    "id": {"type": "integer", "minimum": 1, "description": "ascending; trace events and scheduler events share one sequence, so without --trace ids have gaps"},
    "at_ns": {"type": "integer", "minimum": 0, "description": "simulated time since the start"},
    "cause": {"type": "integer", "minimum": 0, "description": "the id of the event that caused it; 0 for none"},
    "node": {"type": "string", "description": "empty for events of the simulator itself"},
    "kind": {"type": "string", "description": "area.kebab-case"},
    "level": {"enum": ["trace", "debug", "info", "warn", "error"], "description": "trace is written with --trace or --keep trace"},
    "sentence": {"type": "string"},
    "subject": {"type": "string", "description": "the entity whose state changed"},
    "state": {"type": "string", "description": "the state it moved to"},
    "fields": {"type": "object"},
    "event": {"enum": ["wake", "control", "delivery", "datagram"], "description": "a task resumes; the simulator acts; a message or a datagram arrives"},
    "task": {"type": "string", "description": "for wake: node/task"},
    "connection": {"type": "integer", "description": "for delivery: the number of the connection"}
  }
}
)json";

constexpr std::string_view messages_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:messages:1",
  "title": "messages.jsonl: one message between nodes per line, in the order they arrived or were lost",
  "type": "object",
  "required": ["id", "sent_ns", "at_ns", "from", "to", "name", "text", "fate", "connection"],
  "properties": {
    "id": {"type": "integer", "minimum": 0, "description": "the id of the scheduler event that delivered it; for a lost message, the id of the preceding event"},
    "sent_ns": {"type": "integer", "minimum": 0, "description": "simulated time since the start"},
    "at_ns": {"type": "integer", "minimum": 0, "description": "when it arrived or was lost"},
    "from": {"type": "string"},
    "to": {"type": "string"},
    "name": {"type": "string", "description": "the message type; a response has the name of its request"},
    "text": {"type": "string", "description": "a one-line summary, without secrets"},
    "answers": {"type": "integer", "description": "the id of the message that it answers"},
    "fate": {"enum": ["arrived", "arrived late", "unexpected", "lost", "under way"], "description": "unexpected: it arrived on a connection that the receiver no longer had"},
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
