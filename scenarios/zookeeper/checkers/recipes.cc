#include <algorithm>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "harness/scenario/grants.h"
#include "models/zookeeper/client/recipes/place_in_line.h"
#include "models/zookeeper/client/recipes/recipe_facts.h"
#include "models/zookeeper/wire/path.h"
#include "scenarios/zookeeper/checkers/checkers.h"
#include "scenarios/zookeeper/excuses.h"
#include "scenarios/zookeeper/views/znode_history.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

using zookeeper::PlaceInLine;
using zookeeper::Zxid;

std::string number_of_place(const std::string& name) {
  return name.size() < suffix_digits ? std::string() : name.substr(name.size() - suffix_digits);
}

class Recipes : public Checker {
 public:
  void on_fact(const sim::TraceEvent& event, Findings& findings) override {
    history_.on_fact(event);
    if (history_.horizon().has_moved()) forget();
    if (history_.has_gap()) {
      history_.doubt_ephemerals();
      had_gap_ = true;
    }
    if (const auto* created = event.as<zookeeper::ZnodeCreated>()) {
      ever_.insert(created->path);
    } else if (const auto* headed = event.as<zookeeper::LineHeaded>()) {
      judge_head(*headed, event, findings);
    } else if (const auto* used = event.as<zookeeper::ResourceUsed>()) {
      judge_use(*used, event, findings);
    } else if (const auto* entered = event.as<zookeeper::BarrierEntered>()) {
      judge_entry(*entered, findings);
    } else if (const auto* added = event.as<zookeeper::CounterAdded>()) {
      judge_addition(*added, event, findings);
    } else if (const auto* seen = event.as<zookeeper::MembersSeen>()) {
      judge_members(*seen, event, findings);
    }
  }
  void at_end(const Ending&, Findings& findings) override {
    findings.checked("Z-RC-4", heads_, Phrase("locks acquired or elections won"));
    findings.checked("Z-RC-5", entries_, Phrase("barrier crossings"));
    findings.checked("Z-RC-6", lists_, Phrase("membership lists"));
    findings.checked("Z-RC-7", additions_, Phrase("counter values"));
  }

 private:
  using Values = std::map<std::pair<std::string, std::int64_t>, sim::EventId>;
  struct Token {
    Zxid zxid;
    sim::EventId fact;
  };

  // A barrier that is slow to fill is told by a count in place of names.
  void forget() {
    for (const auto& path : std::exchange(ever_, {})) {
      if (!path.ends_with("/ready")) ++earlier_children_[std::string(zookeeper::parent_of(path))];
    }
    std::erase_if(earlier_children_, [this](const auto& parent) {
      const auto state = history_.at(parent.first, history_.horizon().zxid());
      return state.is_certain && !state.exists &&
             history_.changes(parent.first, Zxid(), history_.frontier()).empty();
    });
    earlier_values_ = std::exchange(values_, {});
  }

  // Of those whose places are there and that it waits for, none has a smaller number.
  void judge_head(const zookeeper::LineHeaded& headed, const sim::TraceEvent& event,
                  Findings& findings) {
    ++heads_;
    const auto names = history_.children(headed.line, history_.frontier());
    if (!names) return;
    const auto own = number_of_place(headed.place);
    const bool is_shared = PlaceInLine::is_shared(headed.place);
    const std::string own_name(zookeeper::last_name_of(headed.place));
    const auto mark =
        own_name.substr(0, own_name.size() - std::min(own_name.size(), suffix_digits));
    for (const auto& name : *names) {
      if (number_of_place(name) >= own || name.starts_with(mark)) continue;
      if (is_shared && PlaceInLine::is_shared(name)) continue;
      // It may have come only after the list was made that this client has seen; but then its
      // number is greater. One that is smaller was there before.
      findings.violation(headed.line == "/election" ? "Z-RC-2" : "Z-RC-4",
                         Phrase("{} acquires {} with {}, although {} is ahead of it",
                                event.node_name, headed.line, headed.place, name));
      return;
    }
  }

  void judge_use(const zookeeper::ResourceUsed& used, const sim::TraceEvent& event,
                 Findings& findings) {
    auto& newest = tokens_[used.line];
    if (used.token < newest.zxid) {
      if (used.accepted) {
        findings.violation("Z-RC-3",
                           Phrase("the resource guarded by {} accepted a request from {} with the "
                                  "stale fencing token {}",
                                  used.line, event.node_name, hex_of(used.token)),
                           {newest.fact});
      } else {
        findings.breach({"Z-RC-3",
                         Harm::lost_locks,
                         Phrase("a client used a lock that it had lost, and was fenced off"),
                         {},
                         1,
                         {newest.fact}},
                        {&excuses::fenced_holder});
      }
      return;
    }
    if (used.token > newest.zxid) newest = {used.token, event.id};
  }

  void judge_entry(const zookeeper::BarrierEntered& entered, Findings& findings) {
    ++entries_;
    const auto earlier = earlier_children_.find(entered.barrier);
    std::int64_t present = earlier == earlier_children_.end() ? 0 : earlier->second;
    const auto prefix = entered.barrier + "/";
    for (auto at = ever_.lower_bound(prefix); at != ever_.end() && at->starts_with(prefix); ++at) {
      if (*at != prefix + "ready") ++present;
    }
    if (present >= entered.participants || had_gap_) return;
    findings.violation("Z-RC-5", Phrase("{} opened for {} of {} participants", entered.barrier,
                                        present, entered.participants));
  }

  void judge_members(const zookeeper::MembersSeen& seen, const sim::TraceEvent& event,
                     Findings& findings) {
    ++lists_;
    const auto& members = seen.members;
    if (std::find(members.begin(), members.end(), event.node_name) != members.end()) return;
    findings.violation("Z-RC-6", Phrase("{} has joined {}, but is not in the member list",
                                        event.node_name, seen.group));
  }

  void judge_addition(const zookeeper::CounterAdded& added, const sim::TraceEvent& event,
                      Findings& findings) {
    ++additions_;
    auto& values = earlier_values_.contains({added.path, added.value}) ? earlier_values_ : values_;
    const auto [at, is_new] = values.try_emplace({added.path, added.value}, event.id);
    if (is_new) return;
    findings.violation("Z-RC-7",
                       Phrase("two clients incremented {} to {}", added.path, added.value),
                       {at->second});
  }

  ZnodeHistory history_;
  std::set<std::string> ever_;  // paths that were created since the horizon moved
  std::map<std::string, std::int64_t> earlier_children_;  // how many before, by parent
  std::map<std::string, Token> tokens_;
  Values values_;
  Values earlier_values_;  // before the horizon moved
  bool had_gap_ = false;   // some changes were never told
  std::int64_t additions_ = 0;
  std::int64_t heads_ = 0;
  std::int64_t entries_ = 0;
  std::int64_t lists_ = 0;
};

}  // namespace

CheckerFactory zookeeper_recipes() {
  return {"zookeeper-recipes", [] { return std::make_unique<Recipes>(); }};
}

}  // namespace logquake::scenario
