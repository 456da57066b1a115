#include "commands/cli/run_schemas.h"

#include "commands/advise/advice.h"
#include "commands/confirm/confirmation.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view around_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:around:1",
  "title": "replay --around: what happened around one event of a run",
  "type": "object",
  "required": ["event", "causes", "led_to", "before", "after", "faults", "not_up"],
  "properties": {
    "event": {"$ref": "#/$defs/line"},
    "causes": {"type": "array", "items": {"$ref": "#/$defs/line"}, "description": "oldest first, without the event"},
    "led_to": {"type": "array", "items": {"$ref": "#/$defs/line"}, "description": "the first trace events that it caused"},
    "before": {"type": "array", "items": {"$ref": "#/$defs/line"}},
    "after": {"type": "array", "items": {"$ref": "#/$defs/line"}},
    "faults": {"type": "array", "items": {
      "type": "object", "required": ["sentence", "since_ns", "how"],
      "properties": {
        "sentence": {"type": "string"}, "since_ns": {"type": "integer"},
        "how": {"type": "string", "description": "when the fault ends; empty for a one-time fault with a lasting effect"}}}},
    "not_up": {"type": "array", "items": {"type": "string"}, "description": "broker-1 is down"}
  },
  "$defs": {
    "line": {
      "type": "object", "required": ["id", "cause", "at_ns", "node", "kind", "sentence"],
      "properties": {
        "id": {"type": "integer", "minimum": 1}, "cause": {"type": "integer", "minimum": 0},
        "at_ns": {"type": "integer", "minimum": 0}, "node": {"type": "string"},
        "kind": {"type": "string", "description": "empty for an event of the simulator itself"},
        "sentence": {"type": "string"},
        "skipped": {"type": "integer", "minimum": 0,
                    "description": "in a chain of causes: how many earlier events of this kind and node are omitted"}}}
  }
}
)json";

constexpr std::string_view diff_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:diff:1",
  "title": "diff: where two runs diverge and what followed",
  "type": "object",
  "required": ["same", "runs", "settings", "plan", "last_common", "first", "second", "changed"],
  "properties": {
    "same": {"type": "boolean", "description": "whether both runs have the same trace events and outcome"},
    "runs": {"type": "array", "minItems": 2, "maxItems": 2, "items": {
      "type": "object", "required": ["name", "verdict", "fingerprint", "events", "violations"],
      "properties": {
        "name": {"type": "string"}, "verdict": {"type": "string"}, "fingerprint": {"type": "string"},
        "events": {"type": "integer"}, "violations": {"type": "array"}}}},
    "settings": {"type": "array", "items": {"$ref": "#/$defs/setting"}},
    "plan": {"type": "array", "items": {"$ref": "#/$defs/setting"}},
    "last_common": {"description": "a trace event as in trace.jsonl, or null"},
    "first": {"$ref": "#/$defs/side"},
    "second": {"$ref": "#/$defs/side"},
    "changed": {"type": "array", "description": "trace events that occur in both runs with different values"}
  },
  "$defs": {
    "setting": {
      "type": "object", "required": ["what", "first", "second"],
      "properties": {"what": {"type": "string"}, "first": {"type": "string"}, "second": {"type": "string"}}},
    "side": {
      "type": "object", "required": ["parting", "causes", "followed", "facts"],
      "properties": {
        "parting": {"description": "the first trace event that only this run has, or null"},
        "causes": {"type": "array"},
        "followed": {"type": "array", "items": {
          "type": "object", "required": ["fact", "at_ns", "node", "sentence"]}},
        "facts": {"type": "integer", "description": "how many trace events only this run has"}}}
  }
}
)json";

constexpr std::string_view regressions_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:regressions:1",
  "title": "regressions: the results of rerunning saved failures",
  "type": "object",
  "required": ["as_expected", "failed", "regressions"],
  "properties": {
    "as_expected": {"type": "integer", "minimum": 0},
    "failed": {"type": "integer", "minimum": 0},
    "regressions": {"type": "array", "items": {
      "type": "object",
      "required": ["name", "guards", "clause", "run", "expected", "verdict", "found", "as_expected", "reproduce"],
      "properties": {
        "name": {"type": "string"}, "guards": {"type": "string"}, "clause": {"type": "string"},
        "run": {"type": "string", "description": "the run's name, for `logquake replay`"},
        "expected": {"type": "string", "description": "passed, or violated by CHECKER"},
        "verdict": {"enum": ["passed", "violated", "crashed", "unknown", "nondeterministic"]},
        "found": {"type": "string"}, "as_expected": {"type": "boolean"}, "reproduce": {"type": "string"}}}}
  }
}
)json";

constexpr std::string_view test_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:test:1",
  "title": "test.json: the effects of a service's inputs, and the faults that break them",
  "type": "object",
  "required": ["schema_version", "logquake", "scenario", "effects_file", "verdict", "headline", "runs", "created",
               "inputs", "findings", "remarks", "doubts", "not_checked"],
  "properties": {
    "schema_version": {"const": 1}, "logquake": {"type": "string"}, "scenario": {"type": "string"},
    "effects_file": {"type": "string"}, "verdict": {"enum": ["passed", "violated", "unknown", "nondeterministic"]},
    "headline": {"type": "string"}, "runs": {"type": "integer"},
    "reason": {"type": "string", "description": "the headline without the verdict"},
    "created": {"$ref": "#/$defs/texts", "description": "what was added because a program asked for it"},
    "inputs": {"type": "array", "items": {
      "type": "object", "required": ["title", "origin", "receiver", "effects", "steps", "other_runs"],
      "properties": {"title": {"type": "string"}, "origin": {"type": "string"}, "receiver": {"type": "string"},
        "effects": {"$ref": "#/$defs/texts"}, "other_runs": {"$ref": "#/$defs/runs"},
        "steps": {"type": "array", "items": {
          "type": "object", "required": ["from", "to", "title", "faults"],
          "properties": {"from": {"type": "string"}, "to": {"type": "string"}, "title": {"type": "string"},
            "source": {"$ref": "#/$defs/source"}, "faults": {"$ref": "#/$defs/runs"}}}}}}},
    "findings": {"type": "array", "items": {
      "type": "object",
      "required": ["harm", "input", "place", "step", "fault", "state", "cure", "program", "other_faults", "replay"],
      "properties": {"harm": {"enum": ["lost", "half done", "duplicated", "stuck", "new outcome", "race",
                                      "dead letter", "further row", "miscounted", "violated"]},
        "source": {"$ref": "#/$defs/source"},
        "source_step": {"type": "string", "description": "the step whose line that is"},
        "code": {"$ref": "#/$defs/texts", "description": "the numbered lines around it"},
        "interleaving": {"type": "array", "description": "of a race: the steps of both inputs, in their order", "items": {
          "type": "object", "required": ["is_second", "node", "title"],
          "properties": {"is_second": {"type": "boolean"}, "node": {"type": "string"}, "title": {"type": "string"}}}},
        "checker": {"type": "string", "description": "effects, or the other checker that is violated"},
        "accept": {"type": "string", "description": "the command that accepts this outcome; empty if none is suggested"},
        "acceptance": {"type": "string", "description": "the TOML that --accept adds to the effects file"},
        "input": {"type": "string"},
        "place": {"type": "string"}, "step": {"type": "integer", "description": "from 1; 0: at no single step"},
        "fault": {"type": "string"}, "state": {"type": "string"}, "cure": {"type": "string"},
        "program": {"type": "string"}, "other_faults": {"$ref": "#/$defs/texts"}, "replay": {"type": "string"}}}},
    "remarks": {"$ref": "#/$defs/texts"}, "doubts": {"$ref": "#/$defs/texts"}, "not_checked": {"$ref": "#/$defs/texts"}
  },
  "$defs": {
    "texts": {"type": "array", "items": {"type": "string"}},
    "source": {"type": "object", "required": ["file", "line"], "description": "an empty file: not known",
      "properties": {"file": {"type": "string"}, "line": {"type": "integer"},
        "caller": {"type": "string", "description": "FILE:LINE that has called it, or empty"}}},
    "runs": {"type": "array", "items": {
      "type": "object", "required": ["fault", "outcome", "state", "finding"],
      "properties": {"fault": {"type": "string"}, "state": {"type": "string"},
        "outcome": {"enum": ["ok", "repeated", "other outcome", "missed", "unknown", "lost", "half done", "duplicated",
                             "stuck", "new outcome", "race", "dead letter", "further row", "miscounted", "violated"]},
        "finding": {"type": "integer", "description": "from 1; 0: none"}}}}
  }
}
)json";

}  // namespace

std::vector<std::string> run_schema_names() {
  return {"around", "diff", "regressions", "advice", "confirm", "test"};
}

std::string_view run_schema(std::string_view name) {
  if (name == "test") return test_schema;
  if (name == "confirm") return confirm::json_schema();
  if (name == "advice") return advice::json_schema();
  if (name == "around") return around_schema;
  if (name == "diff") return diff_schema;
  return name == "regressions" ? regressions_schema : std::string_view();
}

}  // namespace logquake::scenario
