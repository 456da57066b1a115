#include "harness/steps/live_verdict.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <ranges>
#include <utility>
#include <vector>

#include "harness/run/provisional_report.h"
#include "harness/scenario/covers_table.h"
#include "reports/account_text.h"
#include "reports/judge/harm_explanation.h"
#include "reports/locales/catalogue.h"
#include "reports/outcome.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/phrase.h"

namespace logquake::scenario {
namespace {

std::string verdict_as_json(std::string_view name, const Phrase& headline,
                            const report::RunReport& run, bool is_final = false) {
  using Json = nlohmann::ordered_json;
  const auto& korean = report::korean();
  std::vector<Phrase> details;
  for (const auto& violation : run.violations)
    details.push_back(Phrase("{}: {}", violation.checker, violation.message));
  details.insert(details.end(), run.doubts.begin(), run.doubts.end());
  const auto& account = report::account_of(run);
  for (const auto& line : report::end_state_lines(account.at_end))
    details.push_back(is_final ? Phrase("At the end: {}", line) : Phrase("Now: {}", line));
  for (const auto& trouble : account.troubles | std::views::take(3))
    details.push_back(Phrase("Repeated trouble: {}", report::trouble_line(trouble)));
  for (auto& line : report::covers_lines(run.covers)) details.push_back(std::move(line));
  for (const auto& line : report::not_checked_of(run))
    details.push_back(Phrase("Not checked: {}", line));
  std::vector<std::string> korean_details;
  for (const auto& line : details) korean_details.push_back(korean.render(line));
  auto flows = Json::array();
  for (const auto& flow : run.flows) {
    if (!flow.not_checked.empty()) continue;
    flows.push_back({{"from", flow.from},
                     {"to", flow.to},
                     {"total", flow.total},
                     {"lost", flow.lost},
                     {"duplicated", flow.duplicated},
                     {"stale", flow.stale},
                     {"pending", flow.pending},
                     {"removed", flow.removed}});
  }
  auto harms = Json::array();
  for (const auto& each : report::explanations_of(run)) {
    harms.push_back({{"harm", name_of(each.harm)},
                     {"title", each.title},
                     {"what", each.what},
                     {"why", each.why},
                     {"action", each.action},
                     {"ko",
                      {{"title", korean.render(each.title)},
                       {"what", korean.render(each.what)},
                       {"why", korean.render(each.why)},
                       {"action", korean.render(each.action)}}}});
  }
  const Json verdict{
      {"name", name},
      {"final", is_final},
      {"milliseconds", run.simulated / 1ms},
      {"headline", headline.text()},
      {"details", texts_of(details)},
      {"ko", {{"headline", korean.render(headline)}, {"details", korean_details}}},
      {"is_healthy", account.at_end.empty()},
      {"flows", flows},
      {"harms", harms},
      {"fails_on_data", !run.violations.empty() && run.violations.front().allow.has_value()}};
  return printed_json(verdict);
}

}  // namespace

report::RunReport provisional_report(const Stage& stage) {
  auto run = provisional_report(stage.scenario(), stage.world().flows(false), stage.account(),
                                stage.findings());
  run.simulated = stage.now();
  return run;
}

std::string provisional_verdict_json(const report::RunReport& so_far) {
  if (!so_far.violations.empty())
    return verdict_as_json(
        "forbidden",
        so_far.violations.front().allow ? "Data is lost or wrong" : "An invariant is violated",
        so_far);
  std::string harms;
  for (const auto& total : report::outcome_of(so_far))
    harms += format("{} {}: {}", harms.empty() ? ", with" : "; also", report::title_of(total.harm),
                    report::amount_text(total));
  if (!so_far.doubts.empty()) return verdict_as_json("unknown", "Inconclusive" + harms, so_far);
  if (!harms.empty())
    return verdict_as_json("allowed",
                           format("No violation{}. This configuration allows it.", harms), so_far);
  if (const auto& states = report::account_of(so_far).at_end; !states.empty()) {
    // A stall says most about what the clients experience.
    const auto is_stall = [](const auto& each) { return each.metric.ends_with("seconds"); };
    const auto stall = std::ranges::find_if(states, is_stall);
    const auto& worst = stall != states.end() ? *stall : states.front();
    return verdict_as_json("no-violation", Phrase("No violation, but {}", worst.sentence), so_far);
  }
  if (std::ranges::none_of(so_far.flows, [](const auto& flow) { return flow.total > 0; }))
    return verdict_as_json("no-data", "No violation, but no records or rows to check yet", so_far);
  return verdict_as_json("no-violation", "No violation, data loss or duplicates found", so_far);
}

std::string final_verdict_json(const report::RunReport& report) {
  const auto name = report::name_of(report.verdict);
  // Violations and doubts follow as details.
  const bool has_details = !report.violations.empty() || !report.doubts.empty();
  const auto headline = has_details && report::harm_headline(report).empty()
                            ? upper_case(name)
                            : report::headline_of(report);
  return verdict_as_json(name, headline, report, true);
}

const std::string& LiveVerdict::json() {
  const auto began = std::chrono::steady_clock::now();
  if (began < next_check_) return json_;
  json_ = provisional_verdict_json(provisional_report(stage_));
  // Chosen: however long the logs grow, an open page takes at most a twentieth of the time.
  const auto took = std::chrono::steady_clock::now() - began;
  next_check_ = began + std::max<std::chrono::steady_clock::duration>(1s, 20 * took);
  return json_;
}

}  // namespace logquake::scenario
