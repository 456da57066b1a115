// One step of a stepped run, and its text. See docs/steps.md.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/document/input_error.h"
#include "harness/document/value.h"
#include "harness/scenario/condition.h"
#include "sim/base/result.h"
#include "sim/base/time.h"
#include "sim/fault.h"

namespace logquake::scenario {

class Kit;
class Setup;

inline constexpr std::string_view steps_key = "steps";
inline constexpr Duration longest_step = 24h;  // as `ctl sleep`
/// How long a step waits for its client. Chosen: a group's first rebalance takes a third of it.
inline constexpr Duration default_client_wait = 10s;

/// VERB SUBJECT [NAME=VALUE ...][: TEXT], as in `produce orders key=a: hello`.
struct ClientCall {
  std::string verb;
  std::string subject;
  std::map<std::string, std::string> options{};
  std::optional<std::string> text{};  // verbatim
  bool operator==(const ClientCall&) const = default;
};

struct Step {
  enum class Kind : std::uint8_t {
    advance,  // time passes, and the clients are idle
    work,     // time passes, and the clients run their workloads
    wait,     // until `condition` holds
    fault,    // `faults` are injected
    client,
    attack,  // a stepped run draws the attack `number`, and stores its faults in place of this step
  };
  Kind kind = Kind::advance;
  Duration length{};  // of `wait` and of a client's step: the limit
  /// A fault or a condition is stored in the words that the user chose. Nothing reads them again.
  std::string words{};
  ClientCall client{};
  bool may_fail = false;  // it begins with `try`
  std::vector<sim::Fault> faults{};
  Condition condition{};
  std::uint64_t number = 0;

  bool operator==(const Step& other) const {
    return kind == other.kind && length == other.length && words == other.words &&
           client == other.client && may_fail == other.may_fail && number == other.number;
  }

  bool only_passes_time() const { return kind == Kind::advance || kind == Kind::work; }
};

/// Checks the syntax alone. Words that are nothing else count as a fault, and `faults` stays empty.
/// Errors: invalid_argument.
Result<Step> parse_step(std::string_view line, const std::vector<std::string>& client_verbs);
/// Also fills in the faults, and checks that the scenario has what the step names. Errors: invalid_argument.
Checked<Step> read_step(std::string_view line, const Setup& setup, const Kit& kit);
/// Invariant: parse_step() of it is the same step.
std::string step_text(const Step& step);

/// SteppedSetup::client_steps(), or none for a plugin without clients.
std::vector<std::string> client_steps_of(const Setup& setup);

bool has_steps(const Value& document);
/// The texts under `steps_key`, with passwords masked.
std::vector<std::string> printable_steps(const Value& document);
/// What stands under `steps_key`.
Value steps_value(const std::vector<Step>& steps);

}  // namespace logquake::scenario
