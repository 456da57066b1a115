// What a scenario forbids, as in `forbid = "duplicates"`, and what it allows, as in
// `allow = "kafka.acks-1:topic=metrics"`.
#pragma once

#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "reports/harm.h"

namespace logquake::report {

struct Ban {
  Harm harm = Harm::loss;
  /// "topic=orders", or only "orders" for whatever has that name. Empty: all of the user's data.
  std::string scope{};

  /// Whether one of the scopes is the ban's. A ban without a scope matches all.
  bool matches(const std::vector<std::string>& scopes) const;
  /// As the user writes it: "loss:topic=orders".
  std::string text() const;
};

/// Lost, wrong or undelivered data that the user intends.
struct Allowance {
  std::string cause;    // an entry of the catalogue of causes, or a class for all its causes
  std::string scope{};  // as Ban::scope

  bool covers(Harm harm, std::string_view entry, const std::vector<std::string>& scopes) const;
  /// As the user writes it: "kafka.acks-1:topic=metrics".
  std::string text() const { return scope.empty() ? cause : cause + ":" + scope; }
};

struct Bans {
  std::vector<Ban> harms;
  std::set<std::string> clauses;  // named one by one: "K-REP-26"
  /// Scopes that hold the platform's own state, such as "topic=__consumer_offsets".
  std::set<std::string> internal;
  bool gaps = false;  // a guess, a left-out part or an unchecked flow makes the run unknown
  bool allows_dead_links = false;
  /// Whether lost or wrong data fails a run although no ban names it.
  bool protects_data = false;
  std::vector<Allowance> allowances{};

  /// Whether that harm fails a run by default, because no allowance covers it.
  bool fails_by_default(Harm harm, std::string_view entry,
                        const std::vector<std::string>& scopes) const;

  /// Whether there are scopes and all are internal.
  bool is_internal(const std::vector<std::string>& scopes) const;
  /// Harm to an internal topic is forbidden only by a ban that names the topic.
  bool forbid(Harm harm, const std::vector<std::string>& scopes) const;
};

}  // namespace logquake::report
