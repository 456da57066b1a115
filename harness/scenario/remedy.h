// What `logquake advise` asks a plugin: which changes might remove this harm?
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/document/text_edit.h"
#include "reports/harm_kind.h"
#include "sim/base/fields.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {

/// One harm with one cause, in one or more runs.
struct Symptom {
  report::HarmKind kind = report::HarmKind::none;
  report::PipelineStage stage{};
  std::string cause{};  // FlowCause::allowed_by or Excuse::allowed_by; of a violation, its checker
  std::string where{};  // of one example: "topic orders -> group billing"
  std::string why{};    // of one example
  std::vector<std::string> scopes{};  // "topic=orders"
  std::int64_t count = 1;             // records or rows
  std::string entry{};                // the name of `cause` in the catalogue of causes

  bool is_like(const Symptom& other) const {
    return kind == other.kind && stage == other.stage && cause == other.cause;
  }
  template <class Io>
  void io(Io& field) {
    field("kind", kind);
    field("stage", stage);
    field("cause", cause);
    field("where", where);
    field("why", why);
    field("scopes", scopes);
    field("count", count);
    // The advice of earlier releases has none.
    if constexpr (requires { field.unless_empty("entry", entry); })
      field.unless_empty("entry", entry);
  }
};

struct SettingChange {
  std::string set;                // for --set: "cluster.properties/min.insync.replicas=2"
  std::string setting{};          // "min.insync.replicas=2"
  Phrase owner{};                 // "the brokers"
  std::string was{};              // empty if it was not set
  std::string file{};             // empty: the scenario
  std::int64_t line = 0;          // of the setting, or of its neighbours if it is new; 0 if unknown
  std::string written{};          // as that file spells it: "KAFKA_MIN_INSYNC_REPLICAS: 2"
  std::vector<TextEdit> edits{};  // empty: it has to be made by hand
  /// A regular expression for the `set` of other changes, without which this one would do harm.
  std::string needs{};
  Phrase price{};  // a sentence, if the change weakens a guarantee
  LOGQUAKE_FIELDS(set, setting, owner, was, file, line, written);
};

/// Changes that only make sense together. Without changes, `note` says why no setting helps.
struct Remedy {
  std::vector<SettingChange> changes;
  Phrase note{};
  /// Costly or a guess. It is tried after all others, and only for a harm that several runs show.
  bool is_last_resort = false;
  /// The faults that the change does not protect against, in a sentence.
  std::string limit{};
  /// The changes alone would do harm. `note` says what the code has to do.
  bool needs_code_change = false;
};

}  // namespace logquake::scenario
