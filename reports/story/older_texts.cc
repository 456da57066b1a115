#include "reports/story/older_texts.h"

#include <string_view>

namespace logquake::report {
namespace {

// Whether `text` holds `name` between spaces.
bool names(std::string_view text, std::string_view name) {
  const auto at = text.find(name);
  if (at == std::string_view::npos) return false;
  const auto end = at + name.size();
  return (at == 0 || text[at - 1] == ' ') && (end == text.size() || text[end] == ' ');
}

// Where the fault names one machine only, it struck there.
std::string node_of(const RunReport& report, std::string_view sentence) {
  std::string found;
  for (const auto& node : report.nodes) {
    if (!names(sentence, node.name)) continue;
    if (!found.empty()) return {};
    found = node.name;
  }
  return found;
}

// "partition=orders-0, broker=3" after the kind of the fact.
std::map<std::string, std::string> where_of(std::string_view when) {
  std::map<std::string, std::string> where;
  constexpr std::string_view before = " of ";
  when = when.substr(0, when.rfind(" since "));
  const auto begin = when.find(before);
  if (begin == std::string_view::npos) return where;
  for (auto rest = when.substr(begin + before.size()); !rest.empty();) {
    constexpr std::string_view between = ", ";
    const auto end = std::min(rest.find(between), rest.size());
    const auto one = rest.substr(0, end);
    const auto equals = std::min(one.find('='), one.size());
    where.emplace(one.substr(0, equals), one.substr(std::min(equals + 1, one.size())));
    rest.remove_prefix(std::min(end + between.size(), rest.size()));
  }
  return where;
}

}  // namespace

sim::Subject subject_of(const sim::RecordedFact& fact) {
  using Kind = sim::Subject::Kind;
  if (fact.about.kind != Kind::none) return fact.about;
  for (const auto kind : {Kind::machine, Kind::program}) {
    const auto before = sim::Subject{kind}.text();
    if (fact.subject.starts_with(before)) return {kind, fact.subject.substr(before.size())};
  }
  return {fact.subject.empty() ? Kind::none : Kind::thing, fact.subject};
}

StruckFault with_values(const RunReport& report, StruckFault fault) {
  using Trigger = StruckFault::Trigger;
  if (fault.trigger != Trigger::untold) return fault;
  if (fault.node.empty()) fault.node = node_of(report, fault.sentence);
  fault.trigger = fault.when.empty() || fault.when.text().starts_with("at ") ? Trigger::instant
                  : fault.when.text().starts_with("on ")                     ? Trigger::fact
                                                                             : Trigger::step;
  if (fault.trigger == Trigger::fact) fault.where = where_of(fault.when);
  return fault;
}

}  // namespace logquake::report
