#include "harness/testing/drawn_case.h"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <memory>
#include <stdexcept>
#include <utility>

#include "harness/run/concrete.h"
#include "harness/run/runner.h"
#include "harness/scenario/content_hash.h"
#include "harness/scenario/fault_reader.h"
#include "harness/scenario/first_start.h"
#include "harness/scenario/stored_defaults.h"
#include "harness/shrink/reduction.h"
#include "harness/shrink/setting_reductions.h"
#include "harness/testing/shrink_history.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

/// The scenario with everything written down that the seed draws.
std::shared_ptr<const Scenario> concrete_case(const DrawnCase& drawn, const Catalog& catalog) {
  const auto scenario = scenario_of(drawn.document, catalog);
  auto written = concrete(scenario, catalog, drawn.seed, strategy_for(scenario, drawn.seed));
  if (!written) return nullptr;
  return std::make_shared<const Scenario>(std::move(*written));
}

DrawnCase candidate_of(const DrawnCase& drawn, Value document, std::size_t reduction) {
  const ShrinkHistory history{drawn.history->first_failure, content_hash_of(document), reduction};
  return {std::move(document), drawn.seed, std::make_shared<ShrinkHistory>(history)};
}

/// First the same run written down, then what each reduction leaves of it, where that is a
/// scenario.
rc::Seq<DrawnCase> smaller_cases(const DrawnCase& drawn, const Catalog& catalog,
                                 const DrawnCasesOptions& options) {
  const auto written = concrete_case(drawn, catalog);
  if (!written) return {};
  if (written->document != drawn.document)
    return rc::seq::just(candidate_of(drawn, written->document, 0));
  const auto reductions = std::make_shared<std::vector<Reduction>>(reductions_of(*written));
  if (options.shrinks_cluster)
    std::ranges::move(cluster_reductions(*written), std::back_inserter(*reductions));
  // Dropping faults pays most, so it always starts again with the largest ranges.
  const auto resumed = drawn.history->reduction;
  const bool resumes =
      resumed < reductions->size() && (*reductions)[resumed].aspect > Aspect::faults;
  return rc::seq::mapMaybe(rc::seq::range<std::size_t>(0, reductions->size()),
                           [=, &catalog](std::size_t tried) -> rc::Maybe<DrawnCase> {
                             const auto at = (tried + (resumes ? resumed : 0)) % reductions->size();
                             const auto& reduction = (*reductions)[at];
                             const auto& cause = *drawn.history->first_failure;
                             if (cause && !keeps_premise(reduction, *cause)) return rc::Nothing;
                             const auto smaller = apply(reduction, *written, catalog);
                             if (!smaller) return rc::Nothing;
                             return candidate_of(drawn, smaller->document, at);
                           });
}

Scenario scenario_or_throw(std::optional<Scenario> scenario, const Problems& problems) {
  if (!scenario) throw std::invalid_argument(problems.to_text());
  return std::move(*scenario);
}

}  // namespace

void showValue(const DrawnCase& drawn, std::ostream& out) {
  auto document = drawn.document;
  name_defaults(document, current_defaults);
  out << "# seed " << drawn.seed << '\n' << to_toml(document);
}

Scenario scenario_of(const Value& document, const Catalog& catalog, const std::string& asked_for) {
  Problems problems(asked_for);
  auto scenario = read_scenario(document, asked_for, catalog, {}, problems);
  if (!scenario)
    throw std::invalid_argument(format("{}\n{}", problems.to_text(), to_toml(document)));
  return std::move(*scenario);
}

Scenario parse_scenario(const std::string& toml, const Catalog& catalog,
                        const std::vector<std::string>& sets) {
  Problems problems("scenario.toml");
  return scenario_or_throw(
      load_scenario_text(toml, "scenario.toml", catalog, {.sets = sets}, problems), problems);
}

Scenario open_scenario(const std::string& name, const Catalog& catalog,
                       const std::vector<std::string>& sets) {
  Problems problems(name);
  return scenario_or_throw(load_scenario(name, catalog, {.sets = sets}, problems), problems);
}

std::optional<DrawnCase> saved_case(const Catalog& catalog) {
  const char* path = std::getenv(saved_case_variable);  // NOLINT(concurrency-mt-unsafe): one thread
  if (path == nullptr || *path == '\0') return std::nullopt;
  DrawnCase saved{open_scenario(path, catalog).document};
  std::ifstream file(path);
  std::string sign;
  std::string word;
  if (!(file >> sign >> word >> saved.seed) || word != "seed")
    throw std::invalid_argument(format("{}:1: expected a line such as \"# seed 7\"", path));
  return saved;
}

rc::Gen<Value> with_faults(rc::Gen<Value> documents, const Catalog& catalog,
                           std::vector<std::string> facts,
                           std::function<void(FaultPlanRange&)> narrow) {
  return rc::gen::noShrink(rc::gen::exec([=, &catalog] {
    Value document = *documents;
    document.remove("fault");
    auto range = range_of(scenario_of(document, catalog));
    range.facts = facts;
    if (narrow) narrow(range);
    const auto plan = *fault_plans(std::move(range));
    remove_random_faults(document);
    settle_by_default(document);
    if (plan.steps.empty()) return document;
    document.set("fault", *to_value(plan).find("fault"));
    if (document.find("faults") == nullptr) document.set("faults", Value::of_table());
    document.find("faults")->set("mix", Value::of_list({}));
    document.find("faults")->set(may_miss_key, Value::of_boolean(true));
    return document;
  }));
}

rc::Gen<Value> with_defects(rc::Gen<Value> documents, std::vector<std::string> defects) {
  return rc::gen::noShrink(
      rc::gen::map(std::move(documents), [defects = std::move(defects)](Value document) {
        std::vector<Value> names;
        for (const auto& defect : defects) names.push_back(Value::of_text(defect));
        document.set("defects", Value::of_list(std::move(names)));
        return document;
      }));
}

rc::Gen<DrawnCase> drawn_cases(rc::Gen<Value> documents, const Catalog& catalog) {
  return drawn_cases(std::move(documents), catalog, {});
}

rc::Gen<DrawnCase> drawn_cases(rc::Gen<Value> documents, const Catalog& catalog,
                               const DrawnCasesOptions& options) {
  if (const auto saved = saved_case(catalog)) return rc::gen::just(*saved);
  const auto draw = rc::gen::noShrink(rc::gen::exec([documents = std::move(documents)] {
    DrawnCase drawn{.history = std::make_shared<ShrinkHistory>()};
    drawn.document = *documents;
    drawn.seed = *rc::gen::inRange<std::uint64_t>(1, 1000);
    return drawn;
  }));
  return rc::Gen<DrawnCase>([draw, &catalog, options](const rc::Random& random, int size) {
    return rc::shrinkable::shrinkRecur(draw(random, size).value(),
                                       [&catalog, options](const DrawnCase& drawn) {
                                         return smaller_cases(drawn, catalog, options);
                                       });
  });
}

}  // namespace logquake::scenario
