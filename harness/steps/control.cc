#include "harness/steps/control.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "harness/document/document_secrets.h"
#include "harness/endpoint/facts.h"
#include "harness/run/stage_sight.h"
#include "harness/scenario/fault_words.h"
#include "reports/plain_text.h"
#include "sim/base/ascii.h"
#include "sim/base/display_width.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

constexpr int did_not_come = 1;
constexpr int bad_words = 4;

/// Kafka's and Connect's own topics, of which nobody wants eighty lines.
bool is_plumbing(const SightTable& table, const SightTable::Row& row) {
  const auto& name = row.cells.front();
  return table.title == "Partitions" && (name.starts_with("__") || name.starts_with("connect-"));
}

std::string table_text(const SightTable& table) {
  std::vector<std::vector<std::string>> lines(1);
  for (const auto& column : table.columns) lines.front().push_back(upper_case(column));
  std::size_t left_out = 0;
  std::size_t troubled = 0;
  for (const auto& row : table.rows) {
    if (!is_plumbing(table, row)) {
      lines.push_back(row.cells);
      continue;
    }
    ++left_out;
    troubled += row.is_troubled ? 1 : 0;
  }
  std::vector<std::size_t> widths(table.columns.size());
  for (const auto& line : lines) {
    for (std::size_t at = 0; at < line.size(); ++at)
      widths[at] = std::max(widths[at], display_width(line[at]));
  }
  std::string text;
  for (const auto& line : lines) {
    for (std::size_t at = 0; at < line.size(); ++at)
      text += line[at] + std::string(widths[at] + 2 - display_width(line[at]), ' ');
    text.erase(text.find_last_not_of(' ') + 1);
    text += '\n';
  }
  if (left_out > 0)
    text += format("and {} internal partitions, {} of them not in sync\n", left_out, troubled);
  return text;
}

}  // namespace

Control::Control(Entrance& entrance, std::map<std::string, std::string> addresses, Say say)
    : entrance_(entrance),
      addresses_(std::move(addresses)),
      secrets_(secrets_of(entrance.stage().scenario().document)) {
  constexpr std::size_t most_told = 60;  // chosen: two screens
  entrance.stage().simulation().trace().subscribe(
      [alive = std::weak_ptr(story_), say = std::move(say),
       secrets = secrets_](const sim::TraceEvent& event) {
        const auto story = event.type->level >= sim::Level::info ? alive.lock() : nullptr;
        if (!story) return;
        const bool is_fault = event.kind().starts_with("fault.");
        auto sentence = secrets.hide(event.sentence());
        if (is_fault || event.as<VisitorTurnedAway>() != nullptr) say(sentence);
        if (sentence.find("__consumer_offsets-") != std::string::npos ||
            sentence.find("connect-offsets-") != std::string::npos ||
            sentence.find("connect-status-") != std::string::npos)
          return;
        story->push_back({event.at, std::string(event.node_name), std::move(sentence), is_fault});
        if (story->size() > most_told) story->pop_front();
      });
}

void Control::obey(const std::string& line, Respond respond) {
  entrance_.catch_up();
  const auto words = words_of(line);
  const auto verb = words.empty() ? "" : words.front();
  const auto rest = words.empty() ? "" : joined({words.begin() + 1, words.end()}, " ");
  const auto now = entrance_.unskipped_time();
  if (verb == "status" || verb == "end") {
    respond(rest.empty() ? ControlReply{0, status()}
                         : ControlReply{bad_words,
                                        format("{} takes no arguments, found \"{}\"", verb, rest)});
  } else if (verb == "wait") {
    auto condition = parse_condition(rest);
    if (const auto known = condition ? check_column(*condition, sight()) : Status(); !known)
      condition = known.error();
    if (!condition) return respond({bad_words, condition.error().message});
    waiters_.push_back({*condition, now + condition->within, std::move(respond),
                        entrance_.skipped() + condition->within});
    last_look_ = -1h;
  } else if (verb == "sleep") {
    const auto duration = parse_duration(rest);
    if (!duration || *duration < 0s || *duration > 24h)
      return respond(
          {bad_words,
           format("sleep: expected a duration of at most 24h, such as \"30s\", found \"{}\"",
                  rest)});
    waiters_.push_back({std::nullopt, now + *duration, std::move(respond)});
  } else {
    respond(strike(line_of_words(words)));
  }
  entrance_.allow_skip(Duration::zero());  // until attend() has seen whether a condition holds
}

ControlReply Control::strike(const std::string& line) {
  const auto& scenario = entrance_.stage().scenario();
  // Only what is right comes into the journal.
  const auto faults =
      faults_in_words(line, *scenario.setup, *scenario.kit, {"status", "wait", "sleep", "end"});
  if (!faults) return {bad_words, faults.error().message};
  const auto struck = entrance_.enter({.kind = JournalEntry::Kind::fault, .text = line});
  for (const auto& fault : *faults)
    timed_faults_end_ =
        std::max(timed_faults_end_, entrance_.stage().now() + sim::duration_of(fault).value_or(0s));
  return struck ? ControlReply{0, secrets_.hide(*struck)}
                : ControlReply{did_not_come, struck.error().message};
}

void Control::attend() {
  answer_waiters();
  entrance_.allow_skip(room_to_skip());
}

/// `sleep` and `for=` are there to let clients feel the time.
Duration Control::room_to_skip() const {
  if (entrance_.stage().now() < timed_faults_end_) return {};
  Duration room{};
  for (const auto& waiter : waiters_) {
    if (!waiter.condition) return {};
    room = std::max(room, waiter.skips_until - entrance_.skipped());
  }
  return room;
}

void Control::answer_waiters() {
  constexpr Duration between_looks = 20ms;  // chosen: to make the tables takes its time
  if (waiters_.empty() || entrance_.stage().now() < last_look_ + between_looks) return;
  last_look_ = entrance_.stage().now();
  const auto now = entrance_.unskipped_time();
  entrance_.note_interest();
  const bool looks =
      std::ranges::any_of(waiters_, [](const Waiter& each) { return each.condition.has_value(); });
  const auto tables = looks ? sight() : Sight();
  waiters_.remove_if([&](const Waiter& waiter) {
    const auto finding = waiter.condition ? waiter.condition->look_at(tables)
                                          : Condition::Finding{now >= waiter.until, {}};
    if (finding.holds) {
      waiter.respond({0, finding.found});
    } else if (now >= waiter.until) {
      waiter.respond(
          {did_not_come, format("not within {}: {}", logquake::to_text(waiter.condition->within),
                                finding.found)});
    }
    return finding.holds || now >= waiter.until;
  });
}

void Control::give_up() {
  for (const auto& waiter : std::exchange(waiters_, {}))
    waiter.respond({did_not_come, "the session is over"});
}

Sight Control::sight() const {
  auto tables = sight_of(entrance_.stage(), addresses_);
  // Cells quote real clients: group ids, the errors of their connectors.
  for (auto table = tables.begin() + 1; table != tables.end(); ++table) {
    for (auto& row : table->rows) {
      for (auto& cell : row.cells) cell = report::readable(secrets_.hide(cell));
    }
  }
  return tables;
}

std::string Control::status() const {
  auto& simulation = entrance_.stage().simulation();
  auto text = format("served for {}s; {} client connections\n", entrance_.stage().now() / 1s,
                     entrance_.clients());
  for (const auto& table : sight()) {
    if (!table.rows.empty()) text += "\n" + table_text(table);
  }
  auto blocked = simulation.network().blocked();
  std::ranges::sort(blocked);
  if (!blocked.empty()) text += "\nCUT\n";
  for (const auto& [from, to] : blocked) {
    const bool is_mutual = std::ranges::binary_search(blocked, std::pair(to, from));
    if (!is_mutual || from < to)
      text += format("{} {} {}\n", simulation.node(from).name(), is_mutual ? "<->" : "->",
                     simulation.node(to).name());
  }
  text.pop_back();
  return text;
}

std::string Control::state_json() const {
  using Json = nlohmann::ordered_json;
  auto& simulation = entrance_.stage().simulation();
  const auto began = simulation.now() - entrance_.stage().now();
  Json state{{"scenario", entrance_.stage().scenario().name},
             {"milliseconds", entrance_.stage().now() / 1ms},
             {"now_ns", simulation.now().time_since_epoch().count()},
             {"connections", entrance_.clients()},
             {"cut", Json::array()},
             {"tables", Json::array()},
             {"story", Json::array()}};
  for (const auto& [from, to] : simulation.network().blocked())
    state["cut"].push_back(
        {{"from", simulation.node(from).name()}, {"to", simulation.node(to).name()}});
  for (const auto& table : sight()) {
    auto rows = Json::array();
    for (const auto& row : table.rows)
      rows.push_back({{"cells", row.cells},
                      {"troubled", row.is_troubled},
                      {"internal", is_plumbing(table, row)}});
    state["tables"].push_back(
        {{"title", table.title}, {"columns", table.columns}, {"rows", std::move(rows)}});
  }
  for (const auto& told : *story_) {
    state["story"].push_back({{"milliseconds", (told.at - began) / 1ms},
                              {"machine", told.machine},
                              {"sentence", told.sentence},
                              {"fault", told.is_fault}});
  }
  state["verdict"] = parsed_json<Json>(verdict_.json());
  return printed_json(state);
}

}  // namespace logquake::scenario
