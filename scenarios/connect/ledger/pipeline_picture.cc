#include "scenarios/connect/ledger/pipeline_picture.h"

#include <algorithm>
#include <set>
#include <utility>

#include "harness/document/patterns.h"
#include "reports/stored_names.h"
#include "scenarios/common/database_users.h"

namespace logquake::scenario::ledger {
namespace {

using picture::Tone;

Phrase flag_of(const RowDifference& row) {
  const auto column = row.outcome.column;
  const bool is_pending = column == Column::pending;
  if (column == Column::removed) return Phrase("left out");
  if (column == Column::duplicated) return Phrase("duplicate");
  if (row.copies.empty()) return is_pending ? Phrase("not copied yet") : Phrase("missing");
  if (row.row != nullptr) return is_pending ? Phrase("not updated yet") : Phrase("stale");
  if (row.history == nullptr || row.history->changes.empty() ||
      !row.history->changes.back().removes())
    return Phrase("not in the source");
  return is_pending ? Phrase("not deleted yet") : Phrase("not deleted");
}

/// Returns the innermost exception of a task's error, without its package.
Phrase root_cause(const Phrase& error) {
  constexpr std::string_view caused_by = "Caused by: ";
  constexpr std::size_t most_columns = 200;
  const auto cause = error.text().rfind(caused_by);
  auto text = error.text().substr(cause == std::string::npos ? 0 : cause + caused_by.size());
  const auto package = config::captured(text, R"(\b((?:[a-z]+\.)+)\w+Exception: )");
  text.erase(text.find(package), package.size());
  return text == error.text() && text.size() <= most_columns
             ? error
             : Phrase(picture::excerpt(text, most_columns));
}

/// Returns the lines of a key that differs in the copy, with the ledger's word for the difference.
std::vector<picture::Item> items_of(const RowDifference& row, const CopyRoute& route) {
  const auto column = row.outcome.column;
  const bool is_extra = row.history == nullptr;
  if (is_extra && (route.has_other_sources || route.has_clients)) return {};
  const auto flag = flag_of(row);
  const auto tone = column == Column::pending               ? Tone::waiting
                    : is_extra || column == Column::removed ? Tone::warning
                                                            : Tone::wrong;
  std::vector<picture::Item> items;
  for (const auto* copy : row.copies) items.push_back({{}, row_line(*copy), flag, tone, row.key});
  if (items.empty() && row.row != nullptr)
    items.push_back({{}, row_line(*row.row), flag, tone, row.key});
  return items;
}

}  // namespace

/// Lays out one picture. Each lane is a row of cards.
class PipelinePicture::Lanes {
 public:
  Lanes(PipelinePicture& owner, picture::Picture& picture, const ConnectorFlows& flows)
      : owner_(owner), picture_(picture), flows_(flows), fates_(flows.end().fates) {}

  void draw() {
    for (const auto& capture : flows_.captures()) draw_capture(capture);
    for (const auto& [name, connector] : owner_.connectors_.all()) {
      if (!connector.placed.is_source() && !connector.is_removed) draw_other_topics(connector);
      if (connector.is_removed || drawn_connectors_.contains(name)) continue;
      begin_lane();
      add({.kind = "idle",
           .note = connector.placed.is_source() ? Phrase("it has no table to read")
                                                : Phrase("it has no topic to read")},
          &connector);
    }
    draw_stores();
  }

 private:
  static constexpr int most_lanes = 12;  // Chosen, as is the number of other stores.
  static constexpr int most_stores = 12;

  void begin_lane() {
    ++lane_;
    place_ = 0;
  }

  void add(picture::Card card, const Connector* feeder = nullptr) {
    if (feeder != nullptr) {
      drawn_connectors_.insert(feeder->placed.name);
      card.feeder = owner_.feeder_of(*feeder);
      picture_.outline += card.feeder.state.text();
    }
    if (lane_ > most_lanes) return;
    for (const auto& item : card.items) has_harm_ |= item.tone == Tone::wrong;
    card.subject = picture::Subject::pipeline;
    card.row = format("{:02}", lane_);
    const auto key = format("lane {} {}", card.row, ++place_);
    picture_.cards[key] = std::move(card);
  }

  void draw_capture(const Capture& capture) {
    const auto& source = capture.source();
    if (source.is_removed && is_captured_by_another(capture)) return;
    begin_lane();
    if (capture.table() != connect::own_query) {
      auto table = owner_.tables_.table_card(picture_, *source.server, capture.table());
      table.title = Phrase("Source table");
      add(std::move(table));
      drawn_tables_.emplace(source.server, capture.table());
      if (source.cdc) add(owner_.tables_.change_card(*source.server, capture.table()));
    }
    if (!capture.topic())
      return add(
          {.kind = "idle", .note = Phrase("a transformation chooses the topic of each record")},
          &source);
    add(topic_card(capture), &source);
    for (const auto& route : flows_.routes()) {
      if (&route.capture != &capture || route.is_abandoned) continue;
      drawn_reads_.emplace(route.sink.placed.name, *capture.topic());
      std::vector<picture::Item> flagged;
      const auto compared = compare_tables(route, flows_.end());
      for (const auto& row : compared.differences)
        std::ranges::move(items_of(row, route), std::back_inserter(flagged));
      const auto key_of = [&](const database::RowImage& copy) {
        const auto key = compared.rules.key_of(copy, capture.key_columns(), true);
        return key ? *key : "";
      };
      add_target(route.sink, route.table, std::move(flagged),
                 compared.flow.not_checked.empty() ? key_of : TableCards::KeyOf());
    }
  }

  bool is_captured_by_another(const Capture& capture) const {
    return std::ranges::any_of(flows_.captures(), [&capture](const Capture& other) {
      return !other.source().is_removed && other.name() == capture.name();
    });
  }

  picture::Card topic_card(const Capture& capture) {
    TopicCards::Rows rows;
    if (capture.trouble().empty()) {
      for (const auto& [key, history] : capture.keys()) {
        for (const auto& trace : capture.traces_of(key)) {
          for (const auto* read : trace.reads)
            rows[{read->partition->id, read->record}] = {
                &key, trace.outcome.column == Column::duplicated};
        }
      }
    }
    picture_.work += 3 * std::ssize(rows);
    drawn_topics_.insert(*capture.topic());
    return owner_.topics_.card_of(*capture.topic(), fates_, rows);
  }

  void add_target(const Connector& sink, const std::string& table,
                  std::vector<picture::Item> flagged = {}, const TableCards::KeyOf& key_of = {}) {
    if (sink.server == nullptr || table.empty())
      return add({.kind = "idle", .note = Phrase("its target is not simulated")}, &sink);
    auto card = owner_.tables_.table_card(picture_, *sink.server, without_server(table),
                                          std::move(flagged), key_of);
    card.title = Phrase("Target table");
    drawn_tables_.emplace(sink.server, without_server(table));
    add(std::move(card), &sink);
  }

  /// Draws the sink's topics that no source of this picture fills.
  void draw_other_topics(const Connector& sink) {
    for (const auto& each : fates_) {
      const auto& topic = each.records().topic;
      if (each.records().is_deleted || !sink.placed.reads(topic) ||
          !drawn_reads_.emplace(sink.placed.name, topic).second || is_abandoned(sink, topic))
        continue;
      begin_lane();
      drawn_topics_.insert(topic);
      add(owner_.topics_.card_of(topic, fates_));
      add_target(sink, sink.placed.table_of(topic));
    }
  }

  /// Whether only a deleted source, which the picture leaves out, has written the topic.
  bool is_abandoned(const Connector& sink, const std::string& topic) const {
    return drawn_connectors_.contains(sink.placed.name) &&
           std::ranges::any_of(flows_.captures(),
                               [&topic](const Capture& each) { return each.topic() == topic; });
  }

  void draw_stores() {
    int stores = 0;
    for (const auto& [node, server] : owner_.databases_.servers()) {
      for (const auto& table : server.table_names()) {
        if (!drawn_tables_.contains({&server, table}) && ++stores <= most_stores)
          picture_.cards[format("store table {} {}", node, table)] =
              owner_.tables_.table_card(picture_, server, table);
      }
    }
    for (const auto& each : fates_) {
      const auto& records = each.records();
      if (!records.is_deleted && drawn_topics_.insert(records.topic).second &&
          ++stores <= most_stores)
        picture_.cards["store topic " + records.topic] =
            owner_.topics_.card_of(records.topic, fates_);
    }
    picture_.outline += has_harm_ ? "harm" : "";
  }

  PipelinePicture& owner_;
  picture::Picture& picture_;
  const ConnectorFlows& flows_;
  const std::vector<RecordFates>& fates_;
  int lane_ = 0;
  int place_ = 0;
  bool has_harm_ = false;
  std::set<std::string> drawn_connectors_;
  std::set<std::string> drawn_topics_;
  std::set<std::pair<std::string, std::string>> drawn_reads_;  // sink and topic
  std::set<std::pair<const Server*, std::string>> drawn_tables_;
};

void PipelinePicture::on_event(const sim::TraceEvent& event) {
  tables_.on_event(event);
  topics_.on_event(event);
  if (const auto* written = event.as<connect::StatusWritten>()) {
    auto& status = statuses_[written->connector];
    if (!written->task) {
      status.state = written->status;
    } else if (written->status == "DESTROYED") {
      status.tasks.erase(*written->task);
    } else {
      status.tasks[*written->task] = written->status;
    }
  }
}

picture::Feeder PipelinePicture::feeder_of(const Connector& connector) const {
  const auto& name = connector.placed.name;
  if (connector.is_removed)
    return {.name = name, .state = Phrase("deleted"), .tone = Tone::warning};
  const auto status = statuses_.contains(name) ? statuses_.at(name) : Status();
  picture::Feeder feeder{name,
                         !connector.placed.is_source() ? Phrase("writes")
                         : connector.cdc               ? Phrase("reads the log")
                                                       : Phrase("polls the table"),
                         status.state};
  if (status.state != "RUNNING") feeder.tone = Tone::waiting;
  const bool has_failed_task =
      std::ranges::any_of(status.tasks, [](const auto& task) { return task.second == "FAILED"; });
  if (has_failed_task) feeder.state = Phrase("{}, task FAILED", status.state);
  for (const auto& link : obstacles_.links()) {
    if (report::connector_of_link(link.link) != name || link.state == report::LinkState::working)
      continue;
    feeder.error = root_cause(link.error);
    feeder.tone = Tone::warning;
  }
  if (has_failed_task || status.state == "FAILED") feeder.tone = Tone::wrong;
  return feeder;
}

void PipelinePicture::draw(picture::Picture& picture, const ConnectorFlows& flows) {
  tables_.draw_servers(picture);
  Lanes(*this, picture, flows).draw();
}

}  // namespace logquake::scenario::ledger
