// advice.json and its schema.
#include "commands/advise/advice.h"
#include "harness/document/json_fields.h"
#include "sim/base/json_text.h"

namespace logquake::scenario::advice {

std::string json_of(const Advice& advice) {
  return printed_json(parsed_json<OrderedJson>(json_line(advice)), 2) + "\n";
}

std::string_view json_schema() {
  return R"json({
  "$schema": "https://json-schema.org/draft/2020-12/schema",
  "$id": "urn:logquake:advice:1",
  "title": "advice.json: verified changes of settings, and the harm that remains",
  "type": "object",
  "required": ["schema_version", "logquake", "scenario", "first_seed", "seeds", "first_fresh_seed", "fresh_seeds", "runs",
               "configurations", "random_faults", "complete", "harms", "fixes", "remaining", "not_checked", "verify"],
  "properties": {
    "schema_version": {"const": 1}, "logquake": {"type": "string"}, "scenario": {"type": "string"},
    "first_seed": {"type": "integer"}, "seeds": {"type": "integer"}, "first_fresh_seed": {"type": "integer"},
    "fresh_seeds": {"type": "integer", "description": "0 without a fix"},
    "runs": {"type": "integer"}, "configurations": {"type": "integer"}, "random_faults": {"type": "boolean"},
    "complete": {"type": "boolean", "description": "false if --runs ended the search, or no run had a verdict"},
    "harms": {"type": "array", "items": {"$ref": "#/$defs/frequency"}},
    "fixes": {"type": "array", "description": "each is measured on top of those before it", "items": {
      "type": "object",
      "required": ["symptom", "changes", "notes", "runs", "still_harmed", "effects", "prices", "reduced_flows", "example"],
      "properties": {
        "symptom": {"$ref": "#/$defs/symptom"}, "changes": {"type": "array", "items": {"$ref": "#/$defs/change"}},
        "notes": {"$ref": "#/$defs/texts"}, "runs": {"$ref": "#/$defs/frequency"},
        "seeds": {"type": "integer", "description": "how many it was measured on"},
        "still_harmed": {"type": "integer", "description": "failing runs that keep the harm, for whatever cause"},
        "effects": {"type": "array", "items": {"$ref": "#/$defs/frequency"}},
        "prices": {"type": "array", "items": {"type": "object", "required": ["measure", "before_ns", "after_ns"]}},
        "prices_without_faults": {"type": "array", "items": {"type": "object"}, "description": "like prices, from one run"},
        "limits": {"$ref": "#/$defs/texts", "description": "faults that the change does not protect against"},
        "holds_when_harder": {"type": "boolean", "description": "with ten times the faults' length, ten times the load, and rows older than the log; false if that was not tested"},
        "reduced_flows": {"$ref": "#/$defs/texts"}, "example": {"$ref": "#/$defs/example"}}}},
    "remaining": {"type": "array", "items": {
      "type": "object", "required": ["symptom", "runs", "notes", "reproduce", "example"],
      "properties": {
        "symptom": {"$ref": "#/$defs/symptom"}, "runs": {"type": "integer", "description": "of seeds + fresh_seeds"},
        "postponed": {"type": ["object", "null"], "required": ["changes", "returns_if"], "description": "changes that end it only under these faults and this load"},
        "notes": {"$ref": "#/$defs/texts"}, "reproduce": {"type": "string"}, "example": {"$ref": "#/$defs/example"}}}},
    "patch_check": {"type": "object", "required": ["verified", "changes", "shared", "examples", "by_hand"], "properties": {
      "verified": {"type": "boolean", "description": "advice.patch was applied to a copy, read again and run; false if there is none"},
      "changes": {"$ref": "#/$defs/texts", "description": "the set of each change in the patch"},
      "shared": {"$ref": "#/$defs/texts", "description": "the same for other workloads that read the edited lines"},
      "examples": {"$ref": "#/$defs/texts", "description": "those that lose their harm with the patch and the changes by hand"},
      "by_hand": {"type": "array", "items": {"type": "object", "required": ["set", "why"]}}}},
    "added_seeds": {"type": "array", "items": {"type": "integer"}, "description": "counted in seeds; chosen for a rare harm"},
    "stopped_by": {"type": "string", "description": "what fails without any fault; empty if the search ran"},
    "real_results": {"type": "array", "description": "of --confirm, one for each example", "items": {
      "type": "object", "required": ["example", "result", "text", "modelled", "fix", "fix_text"],
      "properties": {"result": {"enum": ["confirmed", "not reproduced", "cannot be confirmed"]},
                     "fix": {"enum": ["holds", "fails", "cannot be confirmed", ""]}}}},
    "matrix": {"type": "array", "description": "the worst outcome of one fault on each component", "items": {
      "type": "object", "required": ["component", "fault", "outcome", "why", "file", "seed", "after"]}},
    "matrix_runs": {"type": "integer", "description": "not counted in runs"},
    "questions": {"type": "array", "description": "guesses whose alternative (sets) has a harm of its own; harm is empty if it was not run",
      "items": {"type": "object", "required": ["guess", "sets", "harm", "seed"]}},
    "not_checked": {"$ref": "#/$defs/texts"},
    "covers": {"type": "object", "required": ["files", "guessed", "left_out"],
      "description": "lists of texts: the files that the result rests on, what was guessed, what was left out, and optionally `notices` on what the user asked for and did not get"},
    "verify": {"type": "string", "description": "the hunt of the fresh seeds with all changes"}
  },
  "$defs": {
    "texts": {"type": "array", "items": {"type": "string"}},
    "kind": {"type": "string", "description": "an anomaly class, internal-loss, violation or unjudged"},
    "frequency": {
      "type": "object", "required": ["kind", "before", "after", "fresh"], "description": "numbers of runs",
      "properties": {"kind": {"$ref": "#/$defs/kind"}, "before": {"type": "integer"}, "after": {"type": "integer"},
                     "fresh": {"type": ["integer", "null"]}}},
    "symptom": {
      "type": "object", "required": ["kind", "stage", "cause", "where", "why", "scopes", "count"],
      "properties": {"kind": {"$ref": "#/$defs/kind"}, "scopes": {"$ref": "#/$defs/texts"},
                     "count": {"type": "integer", "description": "records, rows or findings in all runs"}}},
    "change": {
      "type": "object", "required": ["set", "setting", "owner", "was", "file", "line", "written"],
      "properties": {"set": {"type": "string", "description": "the argument of --set"},
                     "was": {"type": "string", "description": "empty if it is not set"},
                     "file": {"type": "string", "description": "empty for the scenario itself"},
                     "line": {"type": "integer", "description": "0 if unknown"},
                     "written": {"type": "string", "description": "the setting as that file spells it"}}},
    "example": {
      "type": ["object", "null"], "required": ["seed", "file", "faults"],
      "properties": {"seed": {"type": "integer"}, "file": {"type": "string"}, "faults": {"$ref": "#/$defs/texts"},
                     "workloads": {"$ref": "#/$defs/texts"}, "evidence": {"enum": ["traced", "tested", "unknown"]},
                     "shrunk": {"type": "boolean", "description": "false: it has all faults of its seed; see --shrink"},
                     "needs": {"type": "object", "required": ["count", "text"], "description": "the faults, without restarts"}}}
  }
}
)json";
}

}  // namespace logquake::scenario::advice
