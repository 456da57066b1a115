// The way of each thing through a run: all facts that deal with the same record, row or session,
// whoever stated them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "reports/run_report.h"
#include "reports/threads.h"

namespace logquake::report {

/// What a thing is called: "my_topic_users-0" and "28", of the thread "record".
struct ThingName {
  std::size_t thread_index = 0;  // its place in Threads::threads
  std::string where{};           // all parts but the last, separated by blanks
  std::string which{};           // the last part
  bool operator==(const ThingName&) const = default;

  std::string text() const { return where.empty() ? which : where + " " + which; }
};

struct Way {
  std::string title;               // "row mydb.users 25": the first name, with its thread
  std::vector<ThingName> names;    // hidden ones are left out
  std::vector<std::size_t> facts;  // places in the run's list of facts, ascending
};

/// Joins the ways of a run. Things that a fact names side by side are one thing: see threads.h.
class Ways {
 public:
  /// The facts must outlive this.
  Ways(const std::vector<sim::RecordedFact>& facts, const Threads& threads);

  /// In the order of their first facts.
  const std::vector<Way>& all() const { return all_; }
  /// The ways on which the fact at this place lies, as places in all(), ascending.
  const std::vector<std::uint32_t>& of(std::size_t fact) const { return of_fact_.at(fact); }

  /// The ways that a person may mean: "mydb.users 25", "mydb.users id=25", "record orders-0 17",
  /// "0x100000000020003". Words may be left out of a name; a word with "=" must be a field of one
  /// of the way's facts, or a column of a row in it.
  std::vector<const Way*> find(std::string_view asked) const;

  /// The way on which most of these facts lie, the first of equals; null where none does.
  const Way* with_most_of(const std::vector<sim::EventId>& facts) const;

 private:
  const std::vector<sim::RecordedFact>& facts_;
  std::vector<std::string> threads_;  // their names
  std::vector<Way> all_;
  std::vector<std::vector<std::uint32_t>> of_fact_;
};

}  // namespace logquake::report
