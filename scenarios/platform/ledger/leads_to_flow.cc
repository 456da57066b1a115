#include "scenarios/platform/ledger/leads_to_flow.h"

#include <algorithm>
#include <set>
#include <tuple>

#include "reports/plain_text.h"
#include "scenarios/common/cause.h"
#include "scenarios/common/database_users.h"
#include "scenarios/platform/ledger/leads_to_causes.h"
#include "scenarios/platform/ledger/leads_to_items.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

using Item = LeadsToItems::Item;

class Matching {
 public:
  Matching(const LeadsTo& leads, const LeadsToSources& sources) : leads_(leads), sources_(sources) {
    result_.flow = {.kind = report::PipelineStage::leads_to,
                    .from = leads.from_text(),
                    .to = leads.to_text(),
                    .unit = leads.from.is_http    ? "successful request"
                            : leads.from.is_table ? "row"
                                                  : "acknowledged record"};
    const auto add_scope = [this](const LeadsTo::End& end) {
      if (end.is_http) return;
      result_.flow.scopes.push_back(end.is_table ? report::table_scope(end.name)
                                                 : report::topic_scope(end.name));
    };
    add_scope(leads.from);
    std::ranges::for_each(leads.to, add_scope);
  }

  LeadsToResult judge() && {
    auto& flow = result_.flow;
    inputs_ = inputs_of(leads_, sources_);
    outputs_ = outputs_of(leads_, sources_);
    due_until_ = end_of_due_inputs();
    // A table that cannot be read may have inputs.
    result_.has_inputs = (leads_.from.is_table && !inputs_.not_checked.empty()) ||
                         std::ranges::any_of(inputs_.items, [](const Item& each) {
                           return each.is_promised && !each.is_excluded;
                         });
    flow.not_checked = outputs_.not_checked.empty() ? inputs_.not_checked : outputs_.not_checked;
    if (flow.not_checked.empty()) flow.not_checked = why_without_inputs();
    if (!flow.not_checked.empty()) return std::move(result_);
    find_unreadable_outputs();
    for (const auto& output : outputs_.items) {
      if (output.text) by_text_[*output.text].outputs.push_back(&output);
    }
    for (const auto& input : inputs_.items) {
      if (input.text && input.is_excluded) excluded_.insert(*input.text);
      if (input.text && !input.is_excluded) by_text_[*input.text].inputs.push_back(&input);
      if (!input.is_promised) continue;
      ++flow.total;
      if (input.is_excluded) {
        count(flow, {Column::removed, causes::no_match,
                     Phrase("they do not have {}", leads_.from.filter.text())});
      } else if (!input.text) {
        count(flow,
              {Column::removed, causes::no_match, Phrase("they have no {}", leads_.from.match)});
      }
    }
    for (const auto& [text, both] : by_text_) account(text, both);
    count_unstored();
    sum_up();
    if (sources_.has_settled) report_failures();
    return std::move(result_);
  }

 private:
  struct Both {
    std::vector<const Item*> inputs;
    std::vector<const Item*> outputs;
  };
  struct Offence {
    std::int64_t count = 0;
    Phrase example;
    std::vector<sim::EventId> facts;

    void add(Phrase text, std::vector<sim::EventId> proof) {
      if (count++ > 0) return;
      example = std::move(text);
      facts = std::move(proof);
    }
  };

  Phrase why_without_inputs() const {
    const auto& from = result_.flow.from;
    const auto has = [this](auto property) {
      return std::ranges::any_of(
          inputs_.items, [&](const Item& each) { return each.is_promised && property(each); });
    };
    if (has([](const Item& each) { return each.text && !each.is_excluded; })) return {};
    if (has([](const Item& each) { return each.text.has_value(); }))
      return Phrase("no input of {} has {}", from, leads_.from.filter.text());
    if (!has([](const Item& /*each*/) { return true; })) return Phrase("{} got no input", from);
    const auto& why = inputs_.items.front().unreadable;
    return Phrase("no input of {} has \"{}\"{}", from, leads_.from.match,
                  why.empty() ? "" : Phrase(": they are {}", why));
  }

  // An output that only lacks the field is of another kind, if its target has others with it. A copy
  // of an unreadable input is that input's dead letter.
  void find_unreadable_outputs() {
    std::set<std::uint64_t> copies;
    for (const auto& input : inputs_.items) {
      if (!input.text) copies.insert(input.digest);
    }
    std::set<std::size_t> readable;
    for (const auto& output : outputs_.items) {
      if (output.text) readable.insert(output.target);
    }
    for (const auto& output : outputs_.items) {
      if (!output.text && !copies.contains(output.digest) &&
          (!output.unreadable.empty() || !readable.contains(output.target)))
        last_unreadable_ = &output;
    }
  }

  /// Empty where it is certain that the input has no output.
  Phrase why_uncertain(const std::string& text, const Item& input) const {
    if (outputs_.unanswered.contains(text))
      return Phrase("their HTTP request arrived, and no response shows whether it was executed");
    if (last_unreadable_ == nullptr || last_unreadable_->fact < input.fact) return {};
    const auto& target = leads_.to[last_unreadable_->target];
    return last_unreadable_->unreadable.empty()
               ? Phrase("no output in {} has \"{}\"; correct `match`", target_text(target),
                        target.match)
               : Phrase("{} has outputs that are {}; use a key or a header in `match`",
                        target_text(target), last_unreadable_->unreadable);
  }

  void sum_up() {
    const auto& flow = result_.flow;
    for (const auto& [why, inputs] : uncertain_)
      result_.doubts.push_back(Phrase("{} of {} cannot be compared with {}: {}",
                                      report::counted(inputs, flow.unit), flow.from, flow.to, why));
    std::vector<std::int64_t> reached(leads_.to.size());
    for (const auto& [input, first] : firsts_) ++reached[first.first->target];
    std::vector<Phrase> targets;
    for (const auto& target : leads_.to)
      targets.push_back(Phrase("{} ({})", target_text(target), reached[targets.size()]));
    result_.targets = targets.size() > 1 ? joined(targets, " and ") : flow.to;
    if (reached.front() == 0 && !firsts_.empty() && uncertain_.empty())
      result_.doubts.push_back(
          Phrase("no input of {} reached its first target: {}", flow.from, result_.targets));
    if (result_.missing.due > 0 || has_shared_outputs_ || firsts_.empty()) return;
    for (const auto& target : leads_.to) {
      if (target.is_topic()) result_.missing.complete_outputs.insert(target.name);
    }
    for (const auto& fates : sources_.fates) {
      const auto& records = fates.records();
      if (leads_.from.is_topic() && records.topic == leads_.from.name)
        result_.missing.complete_inputs.emplace(
            sources_.programs.reader_name(records.name, causes_.target_topic()), records.topic);
    }
  }

  // A source that never stops always has inputs in flight, which cannot be judged.
  Instant end_of_due_inputs() const {
    if (!sources_.has_programs()) return Instant::max();
    const auto due = sources_.programs.processes().due_until(sources_.now);
    const auto& inputs = inputs_.items;
    const auto first = std::ranges::upper_bound(inputs, due, {}, &Item::at);
    if (first == inputs.end() || 2 * (inputs.back().at - first->at) < sources_.now - due)
      return Instant::max();
    Duration longest_gap{};
    for (auto each = first + 1; each != inputs.end(); ++each)
      longest_gap = std::max(longest_gap, each->at - (each - 1)->at);
    return sources_.now - inputs.back().at <= 2 * longest_gap ? due : Instant::max();
  }

  // Several inputs may have one text, as the updates of one order have its id. One output then
  // serves them all, unless each must be there `once`.
  void account(const std::string& text, const Both& both) {
    const auto shown = format("\"{}\"", report::clipped(report::readable(text), 60));
    if (both.inputs.empty()) {
      // What `where` excludes may well be a dead letter.
      const auto output = std::ranges::find_if(both.outputs, [&](const Item* each) {
        return each->target == 0 || !excluded_.contains(text);
      });
      if (output != both.outputs.end()) account_invented(text, shown, **output);
      return;
    }
    const auto promised = std::ranges::count_if(both.inputs, &Item::is_promised);
    auto left = std::ssize(both.outputs);
    const bool is_shared = leads_.times == LeadsTo::Times::at_least_once && left > 0;
    has_shared_outputs_ = has_shared_outputs_ || (is_shared && left < promised);
    auto surplus = left - std::max<std::int64_t>(promised, 1);
    if (promised == 0 && surplus > 0) repeated_.add(shown, {both.outputs.back()->fact});
    for (const auto* input : both.inputs) {
      if (!input->is_promised) continue;
      Outcome outcome;
      std::vector<sim::EventId> proof{input->fact};
      if (left-- <= 0 && !is_shared) {
        if (const auto early = causes_.before_first_assignment(*input)) {
          count(result_.flow, *early);
          continue;
        }
        if (is_left_by_test(*input)) {
          count(result_.flow, {Column::removed, causes::run_ended,
                               Phrase("the test ended before it committed their offsets")});
          continue;
        }
        ++result_.missing.all;
        if (input->at > due_until_) {
          --result_.flow.total;
          continue;
        }
        ++result_.missing.due;
        if (causes_.is_still_deliverable(*input)) ++result_.missing.uncommitted;
        if (const auto why = why_uncertain(text, *input); !why.empty()) {
          ++uncertain_[why];
          count(result_.flow, pending(why).upstream());
          continue;
        }
        outcome = causes_.why_missing(text, *input, proof);
        if (is_within_its_time(*input, outcome)) {
          const Phrase early = Phrase("the run ended before their `within`; raise `settle`");
          ++uncertain_[early];
          count(result_.flow, pending(early).upstream());
          continue;
        }
        if (outcome.column != Column::pending) {
          missing_.add(Phrase("{}: {}", shown, outcome.why), proof);
        } else if (leads_.within && sources_.now - input->at > *leads_.within) {
          late_.add(Phrase("{}, which is still pending after {}", shown,
                           report::rounded_text(sources_.now - input->at)),
                    proof);
        }
      } else if (surplus-- > 0) {
        outcome = causes_.why_repeated(*input, both.outputs, proof);
        proof.push_back(both.outputs.back()->fact);
        repeated_.add(Phrase("{}: {}", shown, outcome.why), proof);
      }
      count(result_.flow, outcome);
    }
    if (both.outputs.empty()) return;
    const auto& [input, output] = std::pair(both.inputs.front(), both.outputs.front());
    const bool is_late = leads_.within && output->at - input->at > *leads_.within;
    if (is_late && !output->has_exact_time) {
      ++uncertain_["real brokers do not show when they stored an unacknowledged record"];
    } else if (is_late) {
      late_.add(Phrase("{} after {}", shown, report::rounded_text(output->at - input->at)),
                {input->fact, output->fact});
    }
    firsts_.emplace(input, std::pair(output, shown));
  }

  void account_invented(const std::string& text, Phrase shown, const Item& output) {
    const auto aborted = inputs_.discarded.find(text);
    // What the target had before the first input is its own, unless a program wrote it.
    const auto end = sources_.programs.end_after_write(output.fact);
    const bool is_initial = output.fact <= inputs_.items.front().fact && !end;
    if ((is_initial && aborted == inputs_.discarded.end()) || output.at > due_until_) return;
    std::vector<sim::EventId> proof{output.fact};
    const Item uncommitted{.text = text, .at = output.at};  // the row that was never committed
    if (excluded_.contains(text)) {
      shown += Phrase(": its input does not have {}", leads_.from.filter.text());
    } else if (aborted != inputs_.discarded.end()) {
      shown += Phrase(
          ": its input is in an aborted transaction; read with isolation.level=read_committed");
    } else if (inputs_.lost_commits.contains(text)) {
      shown +=
          Phrase(": the database lost commits ({})", inputs_.lost_commits.at(text).allowed_by.text);
    } else if (end && leads_.from.is_table &&
               sources_.programs.end_after_write(
                   output.fact, {"", nullptr, "", causes_.in_progress_test(uncommitted)})) {
      shown += Phrase(": {} after it wrote the output, and had not committed the row",
                      cite(*end, proof));
    }
    invented_.add(std::move(shown), proof);
  }

  bool is_left_by_test(const Item& input) const {
    if (input.fates == nullptr || (*input.fates)[input.record] != Fate::in_log) return false;
    const auto& records = input.fates->records();
    const auto committed = sources_.committed_by_test.find(records.name);
    return committed != sources_.committed_by_test.end() &&
           records[input.record].offset >= committed->second;
  }

  /// A program may hold what it has committed, in a file for example, until `within` is over.
  bool is_within_its_time(const Item& input, const Outcome& missing) const {
    return sources_.has_programs() && leads_.within && sources_.now - input.at < *leads_.within &&
           missing.column == Column::lost && !missing.is_upstream;
  }

  void count_unstored() {
    for (const auto& fates : sources_.fates) {
      if (!leads_.from.is_topic() || fates.records().topic != leads_.from.name) continue;
      for (const auto& [content, send] : fates.records().unstored) {
        const auto outcome = fates.outcome(send, sources_.now).upstream();
        ++result_.flow.total;
        count(result_.flow, outcome);
        if (outcome.column == Column::lost)
          missing_.add(Phrase("a record: {}", outcome.why), {send.fact});
      }
    }
  }

  void report_failures() {
    const auto& flow = result_.flow;
    const auto fail = [this](const Offence& offence, const Phrase& what) {
      if (offence.count > 0)
        result_.failures.push_back(
            {Phrase("{}; for example {}", what, offence.example), offence.facts});
    };
    const auto some = [&flow](const Offence& offence) {
      return Phrase("{} of {} of {}", report::grouped(offence.count),
                    report::counted(flow.total, flow.unit), flow.from);
    };
    if (leads_.times != LeadsTo::Times::at_most_once)
      fail(missing_, Phrase("{} never reached {}", some(missing_), flow.to));
    if (leads_.times != LeadsTo::Times::at_least_once)
      fail(repeated_, Phrase("{} reached {} more than once", some(repeated_), flow.to));
    fail(invented_, Phrase("{} has {} that no input of {} matches", flow.to,
                           report::counted(invented_.count, "output"), flow.from));
    if (leads_.within)
      fail(late_,
           Phrase("{} took longer than {} to reach {}", some(late_), *leads_.within, flow.to));
    if (!leads_.in_order) return;
    Offence overtaken;
    // Outputs are in order only within one partition of theirs, or within a table.
    std::map<std::tuple<const RecordFates*, const RecordFates*, std::size_t>, const Item*> last;
    for (const auto& input : inputs_.items) {
      const auto first = firsts_.find(&input);
      if (first == firsts_.end()) continue;
      const auto& [output, shown] = first->second;
      auto& before = last[{input.fates, output->fates, output->target}];
      if (before != nullptr && output < before) overtaken.add(shown, {input.fact, output->fact});
      before = output;
    }
    fail(overtaken, Phrase("{} reached {} before an earlier one", some(overtaken), flow.to));
  }

  const LeadsTo& leads_;
  const LeadsToSources& sources_;
  LeadsToResult result_;
  LeadsToItems inputs_;
  LeadsToItems outputs_;
  LeadsToCauses causes_{leads_, sources_, inputs_, outputs_};
  std::map<std::string, Both> by_text_;
  std::map<const Item*, std::pair<const Item*, std::string>> firsts_;  // output and text, by input
  std::set<std::string> excluded_;                                     // texts of inputs
  const Item* last_unreadable_ = nullptr;
  std::map<std::string, std::int64_t> uncertain_;  // inputs, by reason
  bool has_shared_outputs_ = false;
  Instant due_until_;
  Offence missing_;
  Offence repeated_;
  Offence invented_;
  Offence late_;
};

}  // namespace

LeadsToResult judge(const LeadsTo& leads, const LeadsToSources& sources) {
  return Matching(leads, sources).judge();
}

}  // namespace logquake::scenario::ledger
