// Which facts a promise of a scenario file is about.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/checker.h"
#include "sim/base/phrase.h"
#include "sim/trace/fact.h"

namespace logquake::scenario {

/// Facts of one kind whose printed fields are among those of `where`. "node" is whoever states the
/// fact, where the fact has no such field itself.
struct FactFilter {
  std::string kind;
  std::map<std::string, std::vector<std::string>> where;

  bool matches(const sim::TraceEvent& event) const;
};
/// "client.record-delivered of group=billing".
Phrase to_string(const FactFilter& filter);

/// The field as it is printed; nothing where the fact has none of that name.
std::optional<std::string> field_or_node(const sim::TraceEvent& event, std::string_view name);

/// Reads `fact` and `where`, whose values are texts, numbers, truths or lists of them. Kinds are
/// unchecked where `fact_kinds` is empty.
FactFilter read_fact_filter(TableReader& table, const std::vector<std::string>& fact_kinds);

/// The kind under `fact`; one that nobody states is a problem.
std::string read_fact_kind(TableReader& table, const std::vector<std::string>& fact_kinds);
/// As fields are printed; nothing for lists, tables and the like.
std::optional<std::string> printed_scalar(const Value& value);

/// A filter at work in one run. A field that the facts do not have would never match: that is told,
/// once, as what keeps the run from being judged.
class FactPicker {
 public:
  FactPicker(FactFilter filter, std::vector<std::string> further_fields = {});
  bool picks(const sim::TraceEvent& event, Findings& findings);

 private:
  FactFilter filter_;
  std::vector<std::string> fields_;  // that each fact must have
  bool knows_fields_ = false;
};

}  // namespace logquake::scenario
