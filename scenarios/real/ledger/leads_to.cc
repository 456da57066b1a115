#include "scenarios/real/ledger/leads_to.h"

#include <algorithm>
#include <utility>

#include "reports/plain_text.h"
#include "scenarios/common/nodes.h"
#include "scenarios/platform/ledger/item_parts.h"
#include "scenarios/platform/ledger/leads_to_items.h"

namespace logquake::scenario::real {
namespace {

class LeadsToJudge {
 public:
  LeadsToJudge(const ledger::LeadsTo& leads, const ledger::LeadsToSources& sources,
               const TopicFates& topics, const std::map<std::string, std::int64_t>& committed)
      : leads_(leads),
        sources_(sources),
        topics_(topics),
        committed_(committed),
        parts_(sources.simulation) {}

  ledger::LeadsToResult result() {
    const auto& from = leads_.from;
    auto& flow = result_.flow;
    flow = {std::string(ledger::leads_to_name), leads_.from_text(), leads_.to_text(),
            from.is_http    ? "successful request"
            : from.is_table ? "row"
                            : "acknowledged record"};
    for (const auto* end : {&from, &leads_.to.front()}) {
      if (!end->is_http)
        flow.scopes.push_back(end->is_table ? report::table_scope(end->name)
                                            : report::topic_scope(end->name));
    }
    result_.targets = flow.to;
    read_inputs();
    read_outputs();
    if (!flow.not_checked.empty()) return std::move(result_);
    if (leads_.within || leads_.in_order)
      result_.doubts.emplace_back("`within` and `in_order` are not checked on real servers");
    for (const auto& [text, inputs] : inputs_) {
      for (const auto& input : inputs) {
        if (!input.is_promised) continue;
        ++flow.total;
        ledger::count(flow, outcome_of(text, input, &input - inputs.data(), std::ssize(inputs)));
      }
    }
    report_failures();
    return std::move(result_);
  }

 private:
  using Column = ledger::Column;
  using Outcome = ledger::Outcome;
  using End = ledger::LeadsTo::End;
  struct Input {
    bool is_promised = true;
    sim::EventId fact{};
    bool may_be_processed = false;  // no group has committed its offset
    Outcome stored{};
  };

  /// Nothing for a record that `where` leaves out, or that lacks what `match` names.
  std::optional<std::string> text_of(const kafka::Record& record, const End& end) {
    if (!end.filter.accepts([&](const std::string& name) { return parts_.of(record, name).text; }))
      return {};
    auto part = parts_.of(record, end.match);
    if (!part.text && !end.fallback_match.empty())
      part.text = parts_.of(record, end.fallback_match).text;
    if (!part.text && record.value && result_.doubts.empty())
      result_.doubts.push_back(format("a record of topic {} has no {}", end.name, end.match));
    return part.text;
  }

  template <class Visit>
  void for_each_visible(const End& end, const Visit& visit) {
    for (const auto& [partition, log] : topics_.end().logs) {
      if (topic_part(partition) != end.name) continue;
      for (const auto& entry : log.entries) {
        if (entry.visibility != FinalLog::Visibility::visible) continue;
        if (const auto text = text_of(entry.record, end)) visit(*text);
      }
    }
  }

  void read_inputs() {
    if (!leads_.from.is_topic()) {
      auto found = ledger::inputs_of(leads_, sources_);
      result_.flow.not_checked = found.not_checked.empty() ? found.absent : found.not_checked;
      for (const auto& item : found.items) {
        if (item.text) known_.insert(*item.text);
        if (item.text && !item.is_excluded)
          inputs_[*item.text].push_back({item.is_promised, item.fact});
      }
      return;
    }
    for (const auto& [partition, fates] : topics_.of_topic(leads_.from.name)) {
      const auto committed = committed_.contains(partition) ? committed_.at(partition) : 0;
      for (const auto& [sent, copies, outcome] : *fates) {
        if ((copies.empty() && !sent->appended) || outcome.column == Column::removed) continue;
        const auto text =
            text_of(copies.empty() ? sent->appended->record : copies.front()->record, leads_.from);
        if (!text) continue;
        known_.insert(*text);
        inputs_[*text].push_back({true, sent->fact, sent->offset >= committed, outcome});
      }
    }
    for_each_visible(leads_.from, [this](const std::string& text) { known_.insert(text); });
  }

  void read_outputs() {
    auto others = leads_;
    std::erase_if(others.to, [](const End& end) { return end.is_topic(); });
    if (!others.to.empty()) {
      const auto found = ledger::outputs_of(others, sources_);
      if (!found.not_checked.empty()) result_.flow.not_checked = found.not_checked;
      lost_commits_ = found.lost_commits;
      for (const auto& item : found.items) {
        if (item.text) ++outputs_[*item.text];
      }
    }
    for (const auto& end : leads_.to) {
      if (!end.is_topic()) continue;
      for_each_visible(end, [this](const std::string& text) { ++outputs_[text]; });
      for (const auto& [partition, fates] : topics_.of_topic(end.name)) {
        for (const auto& [sent, copies, outcome] : *fates) {
          const bool is_missing =
              outcome.column == Column::lost || outcome.column == Column::pending;
          if (!is_missing || !sent->appended) continue;
          if (const auto text = text_of(sent->appended->record, end))
            missing_outputs_[*text] = outcome;
        }
      }
    }
  }

  /// The input is number `place` of `equal` with that text.
  Outcome outcome_of(const std::string& text, const Input& input, std::int64_t place,
                     std::int64_t equal) {
    const auto outputs = outputs_.contains(text) ? outputs_.at(text) : 0;
    if (outputs > equal && place == 0)
      return input.stored.column == Column::duplicated
                 ? input.stored.upstream()
                 : Outcome{Column::duplicated, causes::application,
                           "they were written more than once", input.fact};
    if (outputs > 0) return {};
    if (!input.stored.has_arrived()) return input.stored.upstream();
    if (missing_outputs_.contains(text)) return missing_outputs_.at(text).upstream();
    ++result_.missing.all;
    ++result_.missing.due;
    result_.missing.uncommitted += input.may_be_processed ? 1 : 0;
    if (input.may_be_processed || !sources_.has_settled)
      return ledger::pending("they may still arrive");
    if (lost_commits_) return lost_commits_->upstream();
    const auto skipped = leads_.from.is_topic() ? topics_.loss_in(leads_.from.name) : std::nullopt;
    if (skipped)
      return {Column::lost, skipped->allowed_by,
              "the log was truncated, and their reader may have been past their offsets",
              input.fact};
    return {Column::lost, causes::application, "they never arrived", input.fact};
  }

  void report_failures() {
    using Times = ledger::LeadsTo::Times;
    const auto& flow = result_.flow;
    for (const auto& cause : flow.causes) {
      const bool is_loss = cause.harm == report::Harm::loss;
      if (cause.harm == report::Harm::outage ||
          leads_.times == (is_loss ? Times::at_most_once : Times::at_least_once))
        continue;
      result_.failures.push_back(
          {format("{} of {} of {} {} {}: {}", cause.count, report::counted(flow.total, flow.unit),
                  flow.from, is_loss ? "never reached" : "are more than once in", flow.to,
                  cause.why),
           cause.facts});
    }
    const auto has_no_input = [this](const auto& each) { return !known_.contains(each.first); };
    if (const auto stray = std::ranges::find_if(outputs_, has_no_input); stray != outputs_.end())
      result_.doubts.push_back(format("{} has \"{}\", which {} does not have", flow.to,
                                      report::clipped(stray->first, 60), flow.from));
    if (flow.delivered + flow.duplicated < flow.total) return;
    for (const auto& end : leads_.to) {
      if (end.is_topic()) result_.missing.complete_outputs.insert(end.name);
    }
    for (const auto& [partition, fates] : topics_.of_topic(leads_.from.name))
      result_.missing.complete_inputs.emplace(
          sources_.programs.reader_name(partition, leads_.to.front().name), leads_.from.name);
  }

  const ledger::LeadsTo& leads_;
  const ledger::LeadsToSources& sources_;
  const TopicFates& topics_;
  const std::map<std::string, std::int64_t>& committed_;
  ledger::ItemParts parts_;
  ledger::LeadsToResult result_;
  // All by the text that `match` names.
  std::map<std::string, std::vector<Input>> inputs_;
  std::set<std::string> known_;  // inputs that were acknowledged, or stored all the same
  std::map<std::string, std::int64_t> outputs_;
  std::map<std::string, Outcome> missing_outputs_;  // acknowledged, and not in their topic
  std::optional<Outcome> lost_commits_;
};

}  // namespace

ledger::LeadsToResult judge_leads_to(const ledger::LeadsTo& leads,
                                     const ledger::LeadsToSources& sources,
                                     const TopicFates& topics,
                                     const std::map<std::string, std::int64_t>& committed) {
  return LeadsToJudge(leads, sources, topics, committed).result();
}

}  // namespace logquake::scenario::real
