// What a kit offers if its servers can also run as their real code: for `setup` and `confirm`.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <vector>

#include "harness/run/runner.h"
#include "harness/scenario/remedy.h"

namespace logquake::scenario {

/// A run of the models, and the scenario that repeats its faults on the real code.
struct RealTranslation {
  RunResult model;
  Value document{};
  std::string runtime{};                // "Kafka 4.3.1"
  std::vector<std::string> real{};      // "3 brokers"
  std::vector<std::string> modelled{};  // "database server mariadb"
  std::vector<std::string> changes{};   // how the real scenario differs, a sentence each
  /// Faults that the real code cannot get. Without them, a run that shows nothing proves nothing.
  std::vector<std::string> dropped_faults{};
  std::string obstacle{};  // why there is no such scenario; `document` is then empty
};

class RealCode {
 public:
  struct Installation {
    std::string home;  // the user's own copy; empty: fetch the pinned one
    std::function<void(const std::string&)> progress;
    // With either, the default installation stays as it is.
    std::string version{};  // with `home`, any name
    std::string connectors_version{};
    std::string library{};  // a client library to add
  };

  virtual ~RealCode() = default;
  /// Runs programs, so it needs AllowPrograms. Returns a sentence about what is installed.
  virtual Result<std::string> install(const Installation& request,
                                      const Catalog& catalog) const = 0;
  /// Why the real code cannot start on this computer; empty if it can.
  virtual std::string problem(const Value& document) const = 0;
  /// The same for the client library of that [[workload]].
  virtual std::string client_problem(const Value& /*document*/, const Value& /*workload*/) const {
    return {};
  }
  /// The versions and the processor on which real runs of `document` depend.
  virtual std::map<std::string, std::string> environment(const Value& /*document*/) const {
    return {};
  }
  /// Runs the models. `scenario` must have nothing left to draw: see concrete().
  virtual RealTranslation translate(const Scenario& scenario, std::uint64_t seed) const = 0;
  /// The part that causes the harm: "brokers", "clients", "database".
  virtual std::string component_of(const Symptom& harm) const = 0;
  /// Why runs of `document` say nothing about that harm; empty if they can show it.
  virtual std::string why_unobservable(const Value& document, const Symptom& harm) const = 0;
  /// Whether two entries of the catalogue of causes cannot be told apart from outside the servers.
  virtual bool are_same_cause(const std::string& entry, const std::string& other) const = 0;
  /// Whether the models' cause `exact` shows from outside only as the more general `seen`.
  virtual bool may_show_as(const std::string& /*exact*/, const std::string& /*seen*/) const {
    return false;
  }
};

/// Null if no kit has any.
inline const RealCode* real_code_of(const Catalog& catalog) {
  for (const auto& kit : catalog.kits()) {
    if (const auto* code = kit->real_code()) return code;
  }
  return nullptr;
}

}  // namespace logquake::scenario
