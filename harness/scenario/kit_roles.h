// The optional roles of a Kit. Each function has a default, so a model overrides only what it has.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/table_reader.h"
#include "harness/scenario/choice.h"
#include "harness/scenario/excuse.h"
#include "harness/scenario/remedy.h"
#include "reports/threads.h"
#include "sim/defect.h"
#include "sim/network/message_recorder.h"
#include "sim/probe.h"

namespace logquake::scenario {

class RealCode;
class TunableKit;

/// A class of anomalies that users may forbid, although settings or faults excuse it: `forbid = "loss"`.
struct Bar {
  std::string name;                  // "loss"
  std::string about;                 // one sentence
  std::vector<std::string> clauses;  // by which checkers excuse it: "K-REP-26"
};

/// Returns one class for each harm that the excuses allow.
std::vector<Bar> bars_of(const std::vector<const Excuse*>& excuses);

/// A key of a kit that the shrinker may make smaller. The engine knows its own keys.
struct Shrinkable {
  enum class Way : std::uint8_t {
    fewer,    // a whole number, towards `least`
    shorter,  // a duration, towards `least` nanoseconds
    rarer,    // a pause before or between operations, towards `least`, which is longer
    absent,   // an element of a list, or a key, is removed
  };
  std::string path;  // "gossip.nodes"; "*" stands for each element: "workload.*.count"
  Way way = Way::fewer;
  std::int64_t least = 1;
  std::optional<std::int64_t>
      otherwise{};  // the value of a missing key; without it the key is left alone
  /// For a count of operations, this is the neighbouring key that has their interval. A count that
  /// is zero or missing means as many as fit into the scenario's length.
  std::string paced_by{};
  /// The key is part of what the scenario claims, as its brokers are. It is reduced only on request.
  bool is_premise = false;
};

/// The role of a kit whose models have hooks. See "Instrumentation" in docs/writing-a-model.md.
class Instrumentation {
 public:
  virtual std::vector<sim::Defect> defects() const { return {}; }
  virtual std::vector<sim::Probe> probes() const { return {}; }
  virtual std::vector<sim::YieldSite> yield_sites() const { return {}; }
  virtual std::vector<sim::BuggifySite> buggify_sites() const { return {}; }

 protected:
  ~Instrumentation() = default;
};

/// The role of a kit whose checkers allow some harms.
class KnownCauses {
 public:
  virtual std::vector<const Excuse*> excuses() const { return {}; }
  /// Returns the names of the causes that its results print besides those of its excuses.
  virtual std::vector<std::string> causes() const { return {}; }
  /// Every clause by which a checker of the kit excuses something belongs to one of these classes.
  virtual std::vector<Bar> bars() const { return bars_of(excuses()); }

 protected:
  ~KnownCauses() = default;
};

/// The role of a kit whose scenarios can name more than its keys, workloads and checkers.
class Vocabulary {
 public:
  /// Returns the kit whose scenarios become this kit's when they use one of its keys.
  virtual std::string_view extends() const { return {}; }
  /// Returns what a fault may name as its target besides nodes, for `logquake list`.
  virtual std::vector<Choice> roles() const { return {}; }
  /// Returns what `invoke` may call, for `logquake list`.
  virtual std::vector<Choice> actions() const { return {}; }
  /// Returns the kinds that `on = { fact = "..." }` may name. Without any, all kinds are accepted.
  virtual std::vector<std::string> fact_kinds() const { return {}; }
  /// Returns the fields of those kinds, which `where` may name.
  virtual std::map<std::string, std::vector<std::string>> fact_fields() const { return {}; }

 protected:
  ~Vocabulary() = default;
};

/// The role of a kit that reads users' own configuration files.
class FileImport {
 public:
  /// Returns the keys whose text may be in a file of its own, such as "database.*.sql". The scenario
  /// then has the file's name under that key, or under the key with "_file" at its end.
  virtual std::vector<std::string> file_keys() const { return {}; }
  /// Rewrites texts in another tool's format, such as a compose file, as the settings that they mean.
  /// The engine calls it before `--set` is applied, and perhaps again after it. Runs store the result.
  virtual void import_configuration(Value& /*document*/, Problems& /*problems*/) const {}

 protected:
  ~FileImport() = default;
};

/// The role of a kit that tells reports how to show its models. See docs/writing-a-model.md.
class Presentation {
 public:
  /// Returns which trace events are about the same item, so that `logquake why` can follow it.
  virtual report::Threads threads() const { return {}; }
  /// Returns the name of a message in reports. It must not contain a secret, because reports are shared.
  virtual sim::MessageTitle title_of(const sim::Payload& message) const {
    return sim::title_by_fields(message);
  }
  /// Returns the tables of state that a report shows at any instant, as TOML.
  virtual std::string views() const { return {}; }

 protected:
  ~Presentation() = default;
};

/// The role of a kit whose scenarios `shrink`, `advise` and `confirm` can vary.
class Variation {
 public:
  /// Returns the keys that can be made smaller, the most rewarding first.
  virtual std::vector<Shrinkable> shrinkable() const { return {}; }
  /// Returns the changes that `advise` tries against a harm, the most promising first. `document`
  /// is a valid scenario with the changes so far; leave out those that it has.
  virtual std::vector<Remedy> remedies(const Value& /*document*/,
                                       const Symptom& /*symptom*/) const {
    return {};
  }
  /// Returns the settings that experiments may change, or null if there are none.
  virtual const TunableKit* tuning() const { return nullptr; }
  /// Returns the real servers that can replace the models, or null if there are none.
  virtual const RealCode* real_code() const { return nullptr; }

 protected:
  ~Variation() = default;
};

}  // namespace logquake::scenario
