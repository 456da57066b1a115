#include "app/init/trial_run.h"

#include <algorithm>

#include "harness/document/document_secrets.h"
#include "harness/run/runner.h"
#include "models/connect/facts.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"

namespace logquake::scenario::init {
namespace {

/// The link, and the links and servers that its data comes from.
void add_upstream(const Pipeline& pipeline, const Link& link, std::set<std::string>& parts) {
  if (!parts.insert(link.title).second) return;
  for (const auto& end : link.reads) {
    parts.insert(pipeline.stores.at(end.store).host);
    if (end.store.kind != StoreId::Kind::topic) continue;
    for (const auto* writer : pipeline.writers_of(end.store))
      add_upstream(pipeline, *writer, parts);
  }
}

/// False also where no flow counts its data.
bool moves_nothing(const Link& link, const report::RunReport& report) {
  bool is_counted = false;
  for (const auto* ends : {&link.reads, &link.writes}) {
    for (const auto& end : *ends) {
      for (const auto& flow : report.flows) {
        if (flow.from != end.flow_from || flow.to != end.flow_to || !flow.not_checked.empty())
          continue;
        if (flow.total > flow.pending) return false;
        is_counted = true;
      }
    }
  }
  return is_counted;
}

}  // namespace

std::map<std::string, std::string> try_draft(Draft& draft) {
  const auto scenario = draft.scenario({"length=12s"});
  if (!scenario) return {};
  std::set<std::string> active_sources;
  const auto watch = [&active_sources](sim::Simulation& simulation) {
    simulation.trace().subscribe([&active_sources](const sim::TraceEvent& event) {
      const auto* read = event.as<connect::RecordRead>();
      // Schema changes and heartbeats are no data.
      if (read != nullptr && !read->table.empty()) active_sources.insert(read->connector);
    });
  };
  const auto report = run(*scenario, {.watch = watch}).report;
  const auto is_idle = [&](const Link& link) {
    return !link.source_connector.empty() && link.reads.empty()
               ? !active_sources.contains(link.source_connector)
               : moves_nothing(link, report);
  };
  const auto secrets = secrets_of(scenario->document);
  const auto quoted = [&secrets](const std::string& error) {
    return report::clipped(report::readable(secrets.hide(error)), 240);
  };

  std::map<std::string, std::string> errors;  // by link; empty if it is only idle
  for (const auto& link : draft.pipeline().links) {
    const auto status = std::ranges::find(report.links, link.title, &report::LinkStatus::link);
    if (status != report.links.end() && status->is_dead) {
      errors[link.title] = quoted(status->error);
    } else if (link.kind != Link::Kind::application && is_idle(link)) {
      errors[link.title] = "";
    }
  }

  std::map<std::string, std::string> refusals;
  for (const auto& link : draft.pipeline().links) {
    if (!errors.contains(link.title)) continue;
    std::set<std::string> parts;
    add_upstream(draft.pipeline(), link, parts);
    if (std::ranges::count_if(parts, [&](const auto& part) { return errors.contains(part); }) > 1)
      continue;
    for (const auto& end : link.writes) parts.insert(draft.pipeline().stores.at(end.store).host);
    // A guessed login changes no record, and guessed columns would fail the first one.
    const auto shapes_records = [&, is_first = is_idle(link)](const std::string& part) {
      return draft.has_guess(part, Guessed::conversion) ||
             (is_first && (draft.has_guess(part, Guessed::columns) ||
                           draft.has_guess(part, Guessed::producer)));
    };
    const auto& error = errors.at(link.title);
    if (error.empty()) {
      refusals[link.title] = "it moved no data in a trial run";
    } else if (std::ranges::any_of(parts, shapes_records)) {
      refusals[link.title] = "it failed in a trial run, perhaps because of a guess: " + error;
    } else {
      draft.fails_as_it_is(format("{} fails without any fault: {}", link.title, error));
    }
  }
  if (errors.empty() && !report.violations.empty()) {
    draft.fails_as_it_is("a run without faults fails: " +
                         quoted(report.violations.front().message));
  } else if (errors.empty() && report.verdict != report::Verdict::passed) {
    draft.found("a trial run without faults does not pass: " +
                quoted(report.doubts.empty() ? report.stop : report.doubts.front()));
  }
  return refusals;
}

}  // namespace logquake::scenario::init
