#include "reports/story/way_story.h"

#include <algorithm>
#include <set>
#include <utility>

#include "reports/plain_text.h"
#include "reports/story/field_values.h"
#include "reports/story/older_texts.h"
#include "sim/base/describe.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::report {
namespace {

constexpr Duration least_wait = 1s;        // chosen: longer than an answer within a data centre
constexpr std::size_t most_meanwhile = 4;  // chosen: the wait stays shorter than the way

bool are_alike(const Stop& one, const sim::RecordedFact& other) {
  return one.fact->kind == other.kind && one.fact->node == other.node;
}

// Of a row of stops alike the first and the last, unless something was waited for or is proved.
std::vector<Stop> folded(std::vector<Stop> stops, const std::set<sim::EventId>& proofs) {
  std::vector<Stop> out;
  for (auto& stop : stops) {
    const auto size = out.size();
    if (size >= 2 && !stop.wait && !out[size - 1].wait && are_alike(out[size - 1], *stop.fact) &&
        are_alike(out[size - 2], *stop.fact) && !proofs.contains(out[size - 1].fact->id)) {
      stop.skipped += 1 + out[size - 1].skipped;
      out.pop_back();
    }
    out.push_back(std::move(stop));
  }
  return out;
}

// Where there are too many: what is proved, what was waited for longest, and both ends, for what
// began it and what came of it tell most.
std::vector<Stop> shortened(std::vector<Stop> stops, std::size_t limit,
                            const std::set<sim::EventId>& proofs) {
  if (stops.size() <= limit) return stops;
  std::vector<bool> stays(stops.size(), false);
  std::size_t left = limit;
  const auto keep = [&stays, &left](std::size_t at) {
    if (left == 0 || stays[at]) return;
    stays[at] = true;
    --left;
  };
  std::vector<std::size_t> waits;
  for (std::size_t at = 0; at < stops.size(); ++at) {
    if (proofs.contains(stops[at].fact->id)) keep(at);
    if (stops[at].wait) waits.push_back(at);
  }
  keep(0);
  keep(stops.size() - 1);
  std::stable_sort(waits.begin(), waits.end(), [&stops](std::size_t one, std::size_t other) {
    return stops[one].wait->length > stops[other].wait->length;
  });
  for (std::size_t at = 0; at < std::min(waits.size(), limit / 3); ++at) keep(waits[at]);
  std::size_t first = 0;
  auto last = stops.size() - 1;
  while (left > 0) {
    keep(++first);
    keep(--last);
    keep(--last);
  }
  std::vector<Stop> out;
  std::int64_t skipped = 0;
  for (std::size_t at = 0; at < stops.size(); ++at) {
    auto& stop = stops[at];
    if (!stays[at]) {
      skipped += 1 + stop.skipped;
      continue;
    }
    stop.skipped += std::exchange(skipped, 0);
    out.push_back(std::move(stop));
  }
  return out;
}

std::string times(std::size_t count) {
  return count == 2 ? std::string("twice") : format("{} times", count);
}

}  // namespace

WayTeller::WayTeller(const RunReport& report)
    : report_(report), ways_(report.facts, report.threads) {
  const auto& threads = report.threads;
  if (threads.empty()) return;
  for (const auto& fact : report.facts) {
    if (const auto subject = subject_of(fact); subject.kind == sim::Subject::Kind::machine)
      states_[subject.name].push_back({fact.at, fact.state});
    for (const auto& [kind, word] : threads.served_by) {
      if (kind != fact.kind) continue;
      if (const auto part = value_at(fact.fields_json, word))
        servers_[*part].push_back({fact.at, fact.node});
    }
    for (const auto& [kind, word] : threads.meanwhile) {
      if (kind != fact.kind) continue;
      if (const auto part = value_at(fact.fields_json, word)) meanwhile_[*part].push_back(&fact);
    }
  }
}

std::vector<Stop> WayTeller::stops(const Way& way, std::size_t limit,
                                   const std::vector<sim::EventId>& proofs) const {
  const std::set<sim::EventId> proved(proofs.begin(), proofs.end());
  std::vector<Stop> stops;
  for (const auto at : way.facts) {
    const auto& fact = report_.facts[at];
    auto wait = stops.empty() ? std::nullopt : wait_between(way, *stops.back().fact, fact);
    stops.push_back({.fact = &fact, .skipped = 0, .wait = std::move(wait)});
  }
  return shortened(folded(std::move(stops), proved), std::max<std::size_t>(limit, 3), proved);
}

std::vector<Stop> WayTeller::stops_to(const std::vector<sim::EventId>& proofs,
                                      std::size_t limit) const {
  const auto* way = ways_.with_most_of(proofs);
  return way == nullptr ? std::vector<Stop>() : stops(*way, limit, proofs);
}

std::optional<Wait> WayTeller::wait_between(const Way& way, const sim::RecordedFact& before,
                                            const sim::RecordedFact& after) const {
  Wait wait{.length = after.at - before.at};
  if (wait.length < least_wait) return std::nullopt;
  std::set<std::string> parts;
  for (const auto& name : way.names) parts.insert(name.where);
  std::vector<std::string> machines;
  for (const auto& part : parts) {
    if (auto server = server_of(part, before.at); !server.empty())
      machines.push_back(std::move(server));
    const auto near = meanwhile_.find(part);
    if (near == meanwhile_.end()) continue;
    for (const auto* fact : near->second) {
      if (fact->id > before.id && fact->id < after.id) wait.meanwhile.push_back(fact);
    }
  }
  for (const auto* node : {&after.node, &before.node}) {
    if (!node->empty()) machines.push_back(*node);
  }
  std::sort(wait.meanwhile.begin(), wait.meanwhile.end(),
            [](const auto* left, const auto* right) { return left->id < right->id; });
  if (wait.meanwhile.size() > most_meanwhile)
    wait.meanwhile.erase(wait.meanwhile.begin() + most_meanwhile / 2,
                         wait.meanwhile.end() - most_meanwhile / 2);
  Duration longest{};
  for (const auto& machine : machines) {
    const auto away = absence(machine, before.at, after.at);
    if (!away) continue;
    const auto absent = std::min(away->to, after.at) - std::max(away->from, before.at);
    if (absent < least_wait || absent <= longest) continue;
    longest = absent;
    const auto span =
        Phrase("{} from {} to {}", away->state, seconds_text(away->from), seconds_text(away->to));
    // Who is away for the smaller part of it explains its end at most.
    wait.why = absent * 2 >= wait.length ? Phrase("waits for {}, {}", machine, span)
                                         : Phrase("{} is {}", machine, span);
  }
  if (!wait.why.empty()) return wait;
  wait.why = fault_between(machines, before.at, after.at);
  if (wait.why.empty() && wait.meanwhile.empty()) return std::nullopt;
  return wait;
}

std::optional<WayTeller::Stretch> WayTeller::absence(const std::string& machine, Instant from,
                                                     Instant to) const {
  const auto changes = states_.find(machine);
  if (changes == states_.end()) return std::nullopt;
  std::optional<Stretch> longest;
  Duration most{};
  const auto& list = changes->second;
  for (std::size_t at = 0; at < list.size(); ++at) {
    if (list[at].value == "up") continue;
    // One absence may have several names: no power, and then no disk.
    auto end = at + 1;
    while (end < list.size() && list[end].value != "up") ++end;
    const auto until = end < list.size() ? list[end].at : Instant(report_.simulated);
    const auto overlap = std::min(until, to) - std::max(list[at].at, from);
    if (overlap > most) {
      most = overlap;
      longest = Stretch{list[at].at, until, list[at].value};
    }
    at = end;
  }
  return longest;
}

std::string WayTeller::server_of(const std::string& part, Instant at) const {
  const auto changes = servers_.find(part);
  std::string server;
  if (changes == servers_.end()) return server;
  for (const auto& change : changes->second) {
    if (change.at > at) break;
    server = change.value;
  }
  return server;
}

Phrase WayTeller::fault_between(const std::vector<std::string>& machines, Instant from,
                                Instant to) const {
  for (const auto& fault : report_.faults) {
    if (fault.at < from || fault.at > to) continue;
    const auto* fact = find_fact(report_, fault.fact);
    const bool strikes = std::any_of(machines.begin(), machines.end(), [&](const auto& machine) {
      return fault.node == machine ||
             (fact != nullptr && fact->fields_json.find(json_quoted(machine)) != std::string::npos);
    });
    if (strikes) return Phrase("at {} {}", seconds_text(fault.at), fault.sentence);
  }
  return {};
}

std::string repetitions_of(const Way& way) {
  constexpr std::size_t most_listed = 6;
  std::map<std::pair<std::size_t, std::string>, std::vector<std::string>> places;
  for (const auto& name : way.names) {
    if (!name.where.empty()) places[{name.thread_index, name.where}].push_back(name.which);
  }
  std::string text;
  for (const auto& [place, names] : places) {
    if (names.size() < 2) continue;
    const auto listed = std::min(names.size(), most_listed);
    text += format("{} in {} {} ({}{})", text.empty() ? "It is" : " and", place.second,
                   times(names.size()),
                   joined({names.begin(), names.begin() + static_cast<std::ptrdiff_t>(listed)}),
                   names.size() > listed ? " …" : "");
  }
  return text.empty() ? text : text + ".";
}

std::string way_text(const std::vector<Stop>& stops, const WayTextOptions& options) {
  std::size_t widest = 1;
  for (const auto& stop : stops) widest = std::max(widest, length_of(readable(stop.fact->node)));
  const auto margin = options.indent + std::string(11, ' ');
  const auto paragraph = [&options](std::string_view first, std::string_view text) {
    const std::string indent(length_of(first), ' ');
    const auto columns = std::max(options.columns, indent.size() + 20) - indent.size();
    return format("{}{}\n", first, wrapped(readable(text), columns, indent));
  };
  std::string text;
  for (const auto& stop : stops) {
    if (stop.skipped > 0)
      text += format("{}…{} more {}\n", margin, grouped(stop.skipped),
                     stop.skipped == 1 ? "step" : "steps");
    if (stop.wait) {
      text += paragraph(format("{}{}{}", margin, rounded_text(stop.wait->length),
                               stop.wait->why.empty() ? " later" : ": "),
                        stop.wait->why);
      for (const auto* fact : stop.wait->meanwhile)
        text += paragraph(format("{}  {:>9} ", margin, seconds_text(fact->at)), fact->sentence);
    }
    text +=
        paragraph(format("{}{:>9}  {}  ", options.indent, seconds_text(stop.fact->at),
                         padded(readable(stop.fact->node.empty() ? "-" : stop.fact->node), widest)),
                  said(*stop.fact));
  }
  return text;
}

}  // namespace logquake::report
