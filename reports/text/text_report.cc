#include "reports/text/text_report.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string_view>

#include "reports/clause_name.h"
#include "reports/outcome.h"
#include "reports/plain_text.h"
#include "reports/story/story.h"
#include "reports/story/way_story.h"
#include "reports/text/flow_table.h"
#include "reports/text/result_heading.h"
#include "sim/base/format.h"

namespace logquake::report {
namespace {

// What each section may take, so that the whole stays on a screen or two.
constexpr std::size_t flow_lines = 6;
constexpr std::size_t promise_lines = 4;
constexpr std::size_t text_violation_limit = 2;
constexpr std::size_t text_chain_limit = 7;
constexpr std::size_t anomaly_lines = 3;
constexpr std::size_t anomaly_chain_limit = 4;
constexpr std::size_t pending_lines = 3;
constexpr std::size_t doubt_lines = 5;
constexpr std::size_t way_limit = 12;

std::string clause_suffix(const std::string& clause) {
  return clause.empty() ? std::string() : format(" ({})", readable(rule_of(clause)));
}

class TextWriter {
 public:
  TextWriter(const RunReport& report, const TextOptions& options)
      : report_(report), options_(options) {}

  std::string write() && {
    heading();
    violations();
    doubts();
    pending();
    flows();
    anomalies();
    story();
    promises();
    line();
    line(format("reproduce: {}", readable(report_.replay_command)));
    return std::move(out_);
  }

 private:
  void line(std::string_view text = {}) {
    out_ += text;
    out_ += '\n';
  }
  std::string painted(Colour colour, std::string_view text) const {
    return report::painted(colour, text, options_);
  }
  void section(std::string_view title) {
    line();
    line(painted(Colour::bold, title));
  }
  // Text under a hanging indent, broken at the right edge.
  void paragraph(std::string_view first, std::string_view text) {
    const std::string indent(length_of(first), ' ');
    line(wrapped_with(first, text, indent));
  }
  std::string wrapped_with(std::string_view first, std::string_view text,
                           const std::string& indent) const {
    const auto columns = std::max<std::size_t>(options_.columns, indent.size() + 20);
    return format("{}{}", first, wrapped(readable(text), columns - indent.size(), indent));
  }

  // So many of `usual` things, or all of them.
  std::size_t limited(std::size_t usual) const {
    return options_.is_full ? std::size_t{100'000} : usual;
  }

  // Only lists are ever shortened. What a fact without one says may be an error, whose last words
  // tell most.
  bool is_told_whole(const sim::RecordedFact* fact) const {
    return options_.is_full || fact == nullptr || fact->level >= sim::Level::error ||
           fact->fields_json.find('[') == std::string::npos;
  }

  // A sentence of the story. A list that is longer than some lines loses its middle.
  std::string sentence(std::string_view first, std::string_view text, bool is_whole) const {
    constexpr std::size_t most_lines = 4;  // chosen: the longest assignments of a small cluster fit
    const auto used = length_of(first);
    const auto room =
        std::max<std::size_t>(options_.columns > used ? options_.columns - used : 0, 40);
    if (is_transcript(text)) {
      auto lines = readable_lines(text, std::string(used, ' '));
      lines.pop_back();  // the last line's end
      return format("{}{}", first, lines.substr(used));
    }
    const auto whole = readable(text);
    return wrapped_with(first, is_whole ? whole : without_middle(whole, room * most_lines),
                        std::string(used, ' '));
  }

  std::string figures_until_cut() const {
    if (report_.events == 0) return format("no trace was kept, strategy {}", report_.strategy);
    return format("its trace has {} simulated, {}, {}, strategy {}",
                  rounded_text(report_.simulated), counted(report_.events, "event"),
                  counted(report_.facts_stated, "trace event"), report_.strategy);
  }

  void heading() {
    out_ += result_heading(report_, options_);
    if (!report_.about.empty()) paragraph("  About the scenario: ", report_.about);
    const auto figures =
        was_cut_off(report_)
            ? figures_until_cut()
            : format("{} simulated{}, {}, {} on {}, {}, strategy {}, fingerprint {}",
                     rounded_text(report_.simulated),
                     report_.wall > Duration::zero() ? " in " + rounded_text(report_.wall).text()
                                                     : std::string(),
                     counted(report_.events, "event"), counted(report_.facts_stated, "trace event"),
                     counted(std::ssize(report_.nodes), "node"),
                     counted(std::ssize(report_.faults), "fault"), report_.strategy,
                     hex(report_.fingerprint));
    line(painted(Colour::dim, wrapped_with("  ", figures, "  ")));
    if (!report_.settings.empty()) {
      std::string settings;
      for (const auto& setting : report_.settings)
        settings += format("{}{}", settings.empty() ? "" : ", ", readable(setting));
      paragraph("  settings: ", settings);
    }
  }

  void flows() {
    const auto table = flow_table_text(report_.flows, options_.columns, limited(flow_lines));
    if (!table.empty()) section("Data flows");
    out_ += table;
    std::vector<std::string> troubled;
    for (const auto& link : report_.links) {
      if (link.state != LinkState::working)
        troubled.push_back(format("{} ({}): {}", link.link, name_of(link.state), link.error));
    }
    list("Links that are not working", troubled, "  - ");
    list("Not checked", texts_of(not_checked_of(report_)));
    list("Rejected client requests", texts_of(report_.refusals));
    list("Seen on the wire", seen_lines(report_.programs), "  - ");
  }

  void list(std::string_view title, const std::vector<std::string>& lines,
            std::string_view bullet = "  ? ") {
    if (!lines.empty()) section(title);
    for (std::size_t index = 0; index < std::min(lines.size(), limited(flow_lines)); ++index)
      paragraph(bullet, lines[index]);
    rest(lines.size(), limited(flow_lines), "line");
  }

  static char sign_of(Moment::Role role) {
    switch (role) {
      case Moment::Role::event:
        return ' ';
      case Moment::Role::fault:
        return '!';
      case Moment::Role::proof:
        return 'X';
      case Moment::Role::error:
        return 'E';
    }
    return ' ';
  }

  void story() {
    const auto moments = options_.is_full ? tell(report_, limited(options_.story_lines))
                                          : tell_after_startup(report_, options_.story_lines);
    if (moments.empty()) return;
    section("Timeline  (! injected fault, X evidence of a violation)");
    std::size_t widest = 5;
    for (const auto& moment : moments) widest = std::max(widest, length_of(readable(moment.node)));
    widest = std::min<std::size_t>(widest, 16);
    for (const auto& moment : moments) line(story_line(moment, widest));
  }

  std::string story_line(const Moment& moment, std::size_t widest) const {
    const auto node =
        moment.node.empty() ? std::string("-") : clipped(readable(moment.node), widest);
    const auto start = format("{} {:>9}  {}  ", sign_of(moment.role), seconds_text(moment.at),
                              padded(node, widest));
    const auto more = moment.folded == 0 ? std::string()
                                         : format("…and {} more by {}", grouped(moment.folded),
                                                  seconds_text(moment.folded_until));
    const bool is_error = moment.role == Moment::Role::error || moment.role == Moment::Role::proof;
    const auto text = sentence(start, moment.sentence,
                               is_error || is_told_whole(find_fact(report_, moment.fact)));
    const auto colour = moment.role == Moment::Role::event   ? Colour::plain
                        : moment.role == Moment::Role::fault ? Colour::yellow
                                                             : Colour::red;
    const auto shown = colour == Colour::plain ? text : painted(colour, text);
    if (more.empty()) return shown;
    const auto last_line = std::string_view(text).substr(text.rfind('\n') + 1);  // npos + 1 is zero
    const bool fits = length_of(last_line) + 1 + length_of(more) <= options_.columns;
    return shown + (fits ? " " : "\n" + std::string(length_of(start), ' ')) +
           painted(Colour::dim, more);
  }

  bool is_broken(const Promise& promise) const {
    return std::any_of(report_.violations.begin(), report_.violations.end(),
                       [&promise](const Violation& violation) {
                         return violation.checker == promise.checker &&
                                (promise.clause.empty() || violation.clause == promise.clause);
                       });
  }

  void promises() {
    std::vector<const Promise*> held;
    for (const auto& promise : report_.promises) {
      const bool has_loss = std::ranges::any_of(report_.anomalies, [&](const Anomaly& anomaly) {
        return anomaly.checker == promise.checker && anomaly.harm == Harm::loss;
      });
      if (!is_broken(promise) && !has_loss) held.push_back(&promise);
    }
    if (held.empty()) return;
    section("Invariants that held");
    for (std::size_t index = 0; index < std::min(held.size(), limited(promise_lines)); ++index) {
      const auto& promise = *held[index];
      paragraph("  + ", format("{}{}: {}", promise.checker, clause_suffix(promise.clause),
                               promise.summary));
    }
    rest(held.size(), limited(promise_lines), "invariant");
  }

  void violations() {
    if (report_.violations.empty()) return;
    section("What broke  (violated invariants)");
    for (std::size_t index = 0;
         index < std::min(report_.violations.size(), limited(text_violation_limit)); ++index) {
      const auto& violation = report_.violations[index];
      out_ += options_.colour ? "\033[1;31m" : "";
      paragraph("  X ", format("{}{}: {}", violation.checker, clause_suffix(violation.clause),
                               violation.message));
      out_ += options_.colour ? "\033[0m" : "";
      explain(violation.clause);
      out_ += readable_lines(violation.detail, "    ");
      chain(violation.facts, text_chain_limit);
    }
    rest(report_.violations.size(), limited(text_violation_limit), "violation");
  }

  // What the clause says, once.
  void explain(std::string_view name) {
    const auto* clause = find_clause(options_.clauses, name);
    if (clause == nullptr || !explained_.insert(clause->name).second) return;
    const auto sentence = clause->sentence.empty() ? "" : clause->sentence + " ";
    paragraph("    ", format("{}: {}In full: {}", clause->name, sentence, clause->command));
  }

  void doubts() {
    if (report_.doubts.empty()) return;
    section("What broke the test  (the run is inconclusive)");
    for (std::size_t index = 0; index < std::min(report_.doubts.size(), limited(doubt_lines));
         ++index)
      paragraph("  ? ", report_.doubts[index]);
    rest(report_.doubts.size(), limited(doubt_lines), "reason");
  }

  // The way of the thing that the facts deal with; where nobody says what that is, what led to the
  // last of them.
  void chain(const std::vector<sim::EventId>& facts, std::size_t limit) {
    const auto* proof = last_kept(report_, facts);
    if (proof == nullptr) return;
    if (!teller_) teller_.emplace(report_);
    const auto stops = teller_->stops_to(facts, limited(way_limit));
    if (stops.size() > 1) {
      const auto& way = *teller_->ways().with_most_of(facts);
      line(painted(Colour::dim, format("    trace of {}:", readable(way.title))));
      out_ += way_text(stops, {.columns = options_.columns, .indent = "    "});
      if (const auto where = repetitions_of(way); !where.empty()) paragraph("    ", where);
      return;
    }
    const auto causes = causes_of(report_, proof->id, limited(limit));
    if (causes.size() < 2) return;
    line(painted(Colour::dim, "    chain of causes:"));
    for (const auto& [fact, skipped] : causes) {
      if (skipped > 0) line(format("                 …{} like it", counted(skipped, "step")));
      const auto where = fact->node.empty() ? std::string() : format("{} ", fact->node);
      line(sentence(format("      {:>9}  ", seconds_text(fact->at)),
                    where + std::string(said(*fact)), is_told_whole(fact)));
    }
  }

  // Of those that say the same of other things only the first is told.
  struct Anomalies {
    const Anomaly* first;
    std::int64_t alike = 0;  // further ones, of other things
  };
  std::vector<Anomalies> distinct_anomalies() const {
    std::vector<Anomalies> distinct;
    std::map<std::string, std::size_t> known;
    for (const auto& anomaly : report_.anomalies) {
      const auto [at, is_new] = known.emplace(
          format("{} {} {}", anomaly.checker, anomaly.clause,
                 options_.is_full ? anomaly.message.text() : without_numbers(anomaly.message)),
          distinct.size());
      if (is_new) {
        distinct.push_back({&anomaly});
      } else {
        distinct[at->second].alike += anomaly.count;
      }
    }
    std::ranges::stable_sort(distinct, {},
                             [](const Anomalies& each) { return each.first->is_internal; });
    return distinct;
  }

  void anomalies() {
    if (report_.anomalies.empty()) return;
    const auto bugs = std::ranges::count_if(report_.anomalies, &Anomaly::is_program_bug);
    section(bugs == 0 ? "What went wrong but is allowed by this configuration"
            : bugs == std::ssize(report_.anomalies)
                ? "Bugs in your program"
                : "Bugs in your program, and what this configuration allows");
    const auto distinct = distinct_anomalies();
    const auto shown = std::min(distinct.size(), limited(anomaly_lines));
    for (std::size_t index = 0; index < shown; ++index) {
      const auto& [anomaly, alike] = distinct[index];
      const auto times = anomaly->count > 1 && anomaly->unit.empty()
                             ? format(" ({} times)", grouped(anomaly->count))
                             : "";
      const auto others = alike > 0 ? format(" …and {} more like it", grouped(alike)) : "";
      paragraph("  ~ ", format("{}{}: {}{}{}", anomaly->checker, clause_suffix(anomaly->clause),
                               anomaly->message, times, others));
      if (index == 0 || options_.is_full) chain(anomaly->facts, anomaly_chain_limit);
    }
    rest(distinct.size(), shown, "anomaly");
    if (const auto* clause = find_clause(options_.clauses, report_.anomalies.front().clause))
      paragraph("    ", format("To read a rule: {}", clause->command));
  }

  void pending() {
    if (report_.pending.empty()) return;
    section("Still pending at the end");
    for (std::size_t index = 0; index < std::min(report_.pending.size(), limited(pending_lines));
         ++index) {
      paragraph("  ? ", report_.pending[index]);
    }
    rest(report_.pending.size(), limited(pending_lines), "item");
  }

  void rest(std::size_t all, std::size_t shown, std::string_view noun) {
    if (all <= shown) return;
    const auto left = static_cast<std::int64_t>(all - shown);
    line(
        format("    …and {} more {}", grouped(left), left == 1 ? std::string(noun) : plural(noun)));
  }
  static std::string plural(std::string_view noun) {
    if (noun.ends_with('y')) return format("{}ies", noun.substr(0, noun.size() - 1));
    return format("{}s", noun);
  }

  const RunReport& report_;
  const TextOptions& options_;
  std::set<std::string> explained_;    // clauses
  std::optional<WayTeller> teller_{};  // made when it is needed
  std::string out_;
};

}  // namespace

std::string text_report(const RunReport& report, const TextOptions& options) {
  return TextWriter(report, options).write();
}

}  // namespace logquake::report
