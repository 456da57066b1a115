#include "harness/hunt/hunt_schema.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view report_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:hunt:1",
  "title": "hunt.json: many runs of one scenario or several",
  "type": "object",
  "required": ["schema_version", "scenario", "runs", "passed", "violated", "unknown", "crashed", "seconds",
               "simulated_seconds", "failures", "probes"],
  "properties": {
    "schema_version": {"const": 1},
    "logquake": {"type": "string", "description": "the version that ran"},
    "binary": {"type": "string", "description": "hash of the executable"},
    "scenario": {"type": "string", "description": "the names of all, separated by \", \""},
    "about": {"type": "string", "description": "the scenario's description, if there is only one"},
    "content_hash": {"type": "string", "description": "the effective scenario's hash, if there is only one"},
    "defects": {"type": "array", "items": {"type": "string"}},
    "sets": {"type": "array", "items": {"type": "string"}},
    "first_seed": {"type": "integer", "minimum": 0},
    "last_seed": {"type": "integer", "minimum": 0},
    "shard": {"type": "object", "properties": {"index": {"type": "integer"}, "count": {"type": "integer"}}},
    "interrupted": {"type": "boolean", "description": "the hunt can be continued with --resume"},
    "headline": {"type": "string", "description": "the verdict with what happened to the data, for a person"},
    "harms": {"type": "array", "description": "what happened to the data, as in result.json", "items": {"type": "object", "properties": {
      "harm": {"type": "string"}, "counts": {"type": "object", "additionalProperties": {"type": "integer"}},
      "allowed_by": {"type": "array", "items": {"type": "string"}},
      "runs": {"type": "integer"}, "first_seed": {"type": "integer"}}}},
    "covers": {"type": "object", "required": ["files", "guessed", "left_out"],
      "description": "lists of texts: the files that the result rests on, what was guessed, what was left out, and optionally `notices` on what the user asked for and did not get"},
    "questions": {"type": "array", "description": "guesses whose alternative (sets) has a harm of its own; harm is empty if it was not run",
      "items": {"type": "object", "required": ["guess", "sets", "harm", "seed"]}},
    "causes": {"type": "array", "description": "experiments on one run for each harm whose cause was not traced", "items": {
      "type": "object", "required": ["harm", "where", "evidence", "cause", "faults", "workloads", "cure", "seed", "runs"],
      "properties": {"evidence": {"enum": ["traced", "tested", "unknown"]},
                     "cure": {"type": "array", "description": "assignments for --set that end the harm"}}}},
    "not_checked": {"type": "object", "additionalProperties": {"type": "integer"},
                    "description": "data flows that could not be checked end to end, and in how many runs"},
    "runs": {"type": "integer", "minimum": 0},
    "branches": {"type": "integer", "minimum": 0, "description": "runs in which --guided added faults to a seed"},
    "passed": {"type": "integer", "minimum": 0},
    "violated": {"type": "integer", "minimum": 0},
    "unknown": {"type": "integer", "minimum": 0},
    "crashed": {"type": "integer", "minimum": 0},
    "nondeterministic": {"type": "integer", "minimum": 0},
    "idle": {"type": "integer", "minimum": 0, "description": "unknown runs in which random faults left nothing to check; they fail the hunt only if there are too many"},
    "fingerprint": {"type": "string", "pattern": "^[0-9a-f]{16}$", "description": "of all runs, in the order of scenarios and seeds"},
    "events": {"type": "integer", "minimum": 0},
    "seconds": {"type": "number", "description": "real time of the invocation that finished the hunt, or the sum over merged shards; not deterministic"},
    "cpu_seconds": {"type": "number", "description": "CPU time of the runs; not deterministic"},
    "simulated_seconds": {"type": "number"},
    "failures": {"type": "array", "items": {
      "type": "object", "required": ["checker", "signature", "count", "first_seed", "name"],
      "properties": {
        "scenario": {"type": "string"},
        "checker": {"type": "string"},
        "signature": {"type": "string", "description": "the message without its numbers"},
        "verdict": {"enum": ["violated", "crashed", "unknown", "nondeterministic"]},
        "message": {"type": "string", "description": "of the first seed, as name and reproduce are"},
        "count": {"type": "integer", "minimum": 1},
        "first_seed": {"type": "integer", "minimum": 0},
        "name": {"type": "string", "description": "the run's name, for `logquake replay`"},
        "reproduce": {"type": "string"},
        "cheapest": {"type": "object", "description": "the run with the fewest events", "properties": {
          "seed": {"type": "integer"}, "events": {"type": "integer"}, "message": {"type": "string"},
          "name": {"type": "string"}, "reproduce": {"type": "string"}}}}}},
    "anomalies": {"type": "array", "items": {
      "type": "object", "required": ["checker", "clause", "runs", "count"],
      "properties": {
        "checker": {"type": "string"}, "clause": {"type": "string"}, "runs": {"type": "integer"},
        "count": {"type": "integer"}, "first_seed": {"type": "integer"}}}},
    "faults": {"type": "object", "additionalProperties": {"type": "integer"},
               "description": "how often each kind was injected"},
    "probes": {"type": "object", "additionalProperties": {"type": "integer"},
               "description": "runs that reached each probe"},
    "scenarios": {"type": "array", "items": {"type": "object", "description": "the counts of each scenario, or of each configuration of --vary", "properties": {
      "varied": {"type": "array", "items": {"type": "string"}, "description": "KEY=VALUE for each --vary"},
      "harms": {"type": "array", "items": {"type": "object"}, "description": "as above"},
      "flows": {"type": "array", "items": {"type": "object"}, "description": "the sums of the flows in hunt.jsonl; empty if not measured"},
      "writes": {"type": "object", "description": "in simulated time; null means not measured", "properties": {
        "unavailable": {"type": ["object", "null"], "description": "per run", "properties": {
          "runs": {"type": "integer"}, "mean_ns": {"type": "integer"}, "max_ns": {"type": "integer"}}},
        "latency": {"type": ["object", "null"], "description": "of the slowest kind", "properties": {
          "p50_ns": {"type": "integer"}, "p99_ns": {"type": "integer"}, "max_ns": {"type": "integer"}}}}},
      "end_to_end": {"type": "object", "description": "like writes, for flows"},
      "timings": {"type": "array", "items": {"type": "object", "description": "like writes, for one kind of write or one flow", "properties": {
        "write": {"type": "boolean"}, "from": {"type": "string"}, "to": {"type": "string"},
        "unavailable": {"type": "object"}, "latency": {"type": ["object", "null"]}}}},
      "first_runs": {"type": "array", "description": "the first failed run, and the first of each harm", "items": {"type": "object", "properties": {
        "shows": {"type": "array", "items": {"type": "string"}}, "seed": {"type": "integer"},
        "name": {"type": "string"}, "reproduce": {"type": "string"}}}}}}},
    "coverage": {"type": "object", "properties": {
      "probes": {"type": "object", "additionalProperties": {"type": "object", "properties": {
        "kind": {"enum": ["", "reachable", "sometimes", "always", "unreachable", "number"]},
        "runs": {"type": "integer"}, "hits": {"type": "integer"}, "failed": {"type": "integer"},
        "least": {"type": "integer"}, "most": {"type": "integer"}}}},
      "probes_never_reached": {"type": "array", "items": {"type": "string"}},
      "faults": {"type": "object", "additionalProperties": {"type": "object", "properties": {
        "planned": {"type": "integer", "description": "runs that had the kind in their plan"},
        "struck": {"type": "integer"}}}},
      "faults_never_struck": {"type": "array", "items": {"type": "string"}},
      "facts": {"type": "object", "additionalProperties": {"type": "integer"}},
      "facts_never_stated": {"type": "array", "items": {"type": "string"}},
      "required_probes_missing": {"type": "array", "items": {"type": "string"},
                                  "description": "present with --require-probes"}}}
  }
}
)json";

constexpr std::string_view log_schema = R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:hunt-log:1",
  "title": "a line of hunt.jsonl: one run; the first line describes the hunt instead",
  "type": "object",
  "required": ["scenario", "content_hash", "seed", "strategy", "verdict", "checker", "clause", "signature", "message",
               "name", "fingerprint", "events", "simulated_ns", "probes", "faults", "facts", "anomalies", "pending"],
  "properties": {
    "scenario": {"type": "string"},
    "content_hash": {"type": "string", "pattern": "^[0-9a-f]{16}$"},
    "seed": {"type": "integer", "minimum": 0},
    "strategy": {"type": "string"},
    "verdict": {"enum": ["passed", "violated", "crashed", "unknown", "nondeterministic"]},
    "checker": {"type": "string", "description": "of the first violation, or the verdict; empty where it passed"},
    "clause": {"type": "string"},
    "signature": {"type": "string", "description": "the message without its numbers"},
    "message": {"type": "string"},
    "also": {"type": "array", "description": "the first violations of other checkers", "items": {"type": "object"}},
    "reproduce": {"type": "string", "description": "present if the run did not pass, or has harms"},
    "name": {"type": "string", "description": "the run's name, for `logquake replay`"},
    "fingerprint": {"type": "string", "pattern": "^[0-9a-f]{16}$"},
    "events": {"type": "integer", "minimum": 0},
    "simulated_ns": {"type": "integer", "minimum": 0},
    "probes": {"type": "object", "additionalProperties": {"type": "object", "properties": {
      "held": {"type": "integer"}, "failed": {"type": "integer"},
      "least": {"type": "integer"}, "most": {"type": "integer"}}}, "description": "zero values are omitted"},
    "faults": {"type": "object", "additionalProperties": {"type": "integer"},
               "description": "each kind of the plan, and how often it was injected"},
    "facts": {"type": "object", "additionalProperties": {"type": "integer"}, "description": "trace events by kind"},
    "anomalies": {"type": "array", "items": {"type": "object", "properties": {
      "checker": {"type": "string"}, "clause": {"type": "string"}, "count": {"type": "integer"}}}},
    "pending": {"type": "array", "items": {"type": "string"}},
    "harms": {"type": "array", "description": "what happened to the data, as in result.json", "items": {"type": "object", "properties": {
      "harm": {"type": "string"}, "counts": {"type": "object", "additionalProperties": {"type": "integer"}},
      "allowed_by": {"type": "array", "items": {"type": "string"}},
      "runs": {"type": "integer"}, "first_seed": {"type": "integer"}}}},
    "at_end": {"type": "array", "items": {"type": "object"}, "description": "the metrics that end worse than they began"},
    "troubles": {"type": "array", "items": {"type": "object"}, "description": "the repeated errors that cost most time"},
    "untraced": {"type": "array", "items": {"type": "string"}, "description": "harms whose cause the run does not show"},
    "not_checked": {"type": "array", "items": {"type": "string"}},
    "flows": {"type": "array", "description": "the checked data flows", "items": {"type": "object", "properties": {
      "kind": {"type": "string"}, "from": {"type": "string"}, "to": {"type": "string"}, "unit": {"type": "string"},
      "total": {"type": "integer"}, "delivered": {"type": "integer"}, "duplicated": {"type": "integer"}, "lost": {"type": "integer"},
      "stale": {"type": "integer"}, "pending": {"type": "integer"}, "removed": {"type": "integer"}}}},
    "timings": {"type": "array", "description": "of each kind of write and each flow, in simulated time", "items": {"type": "object", "properties": {
      "write": {"type": "boolean"}, "from": {"type": "string"}, "to": {"type": "string"},
      "latency": {"type": "object", "description": "a histogram", "properties": {
        "up_to_us": {"type": "array", "items": {"type": "integer"}}, "counts": {"type": "array", "items": {"type": "integer"}}}},
      "stalls": {"type": "array", "description": "when it was unavailable", "items": {"type": "object", "properties": {
        "from_ns": {"type": "integer"}, "to_ns": {"type": "integer"}}}}}}},
    "added_steps": {"type": "integer", "description": "fault steps that --guided added to the seed; name includes them, content_hash does not"},
    "others": {"type": "array", "items": {"type": "object"}, "description": "with --guided, the seed's other runs, in the same format; the line itself is the run that failed, or else the unchanged one"},
    "idle": {"const": 1, "description": "present if the verdict is unknown because random faults left nothing to check"}
  }
}
)json";

}  // namespace

std::string_view hunt_schema(std::string_view name) {
  if (name == "hunt") return report_schema;
  return name == "hunt-log" ? log_schema : std::string_view();
}

}  // namespace logquake::scenario
