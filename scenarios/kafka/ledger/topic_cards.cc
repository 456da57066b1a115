#include "scenarios/kafka/ledger/topic_cards.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <tuple>
#include <utility>

#include "sim/base/json_text.h"
#include "sim/base/text.h"

namespace logquake::scenario::ledger {
namespace {

using RecordJson = nlohmann::ordered_json;

RecordJson payload_of(const std::string& text) {
  auto json = json_or_discarded<RecordJson>(text);
  if (json.is_discarded()) return text;
  return json.is_object() && json.contains("schema") && json.contains("payload") ? json["payload"]
                                                                                 : json;
}

std::string values_in(const RecordJson& json) {
  if (json.is_string()) return picture::excerpt(json.get<std::string>(), 40);
  if (!json.is_object()) return picture::excerpt(printed_json(json));
  std::vector<std::string> values;
  for (const auto& value : json)
    values.push_back(
        picture::value_excerpt(value.is_string() ? value.get<std::string>() : printed_json(value)));
  return picture::excerpt(joined(values, " · "), 70);
}

/// Returns what a record holds, without the schema and the envelope that Connect puts around it.
picture::Item item_of_record(const kafka::Record& record) {
  const auto value = record.value ? std::string(text_of(*record.value)) : "null";
  const auto payload = payload_of(value);
  const auto key = record.key ? values_in(payload_of(std::string(text_of(*record.key)))) : "";
  if (payload.is_null()) return {.text = key, .flag = Phrase("tombstone")};
  if (!payload.is_object())
    return {.text = record.key ? format("{}: {}", key, values_in(payload)) : values_in(payload)};
  if (payload.contains("op") && payload.contains("after") && payload.contains("before")) {
    const auto& row = payload["after"].is_null() ? payload["before"] : payload["after"];
    return {.text = values_in(row), .flag = format("op={}", values_in(payload["op"]))};
  }
  const bool has_schema = json_or_discarded<RecordJson>(value) != payload;
  return {.text = has_schema ? values_in(payload) : picture::excerpt(value, 60)};
}

}  // namespace

void TopicCards::on_event(const sim::TraceEvent& event) {
  constexpr std::size_t most_bytes = 256 << 10;  // Chosen: a hundred change events with schemas.
  const auto* appended = event.as<kafka::BatchAppended>();
  if (appended == nullptr || !appended->as_leader || appended->partition.topic.starts_with("__"))
    return;
  auto& [newest, bytes] = batches_[appended->partition];
  newest.push_back({event.id, Bytes(appended->bytes.begin(), appended->bytes.end())});
  for (bytes += appended->bytes.size(); bytes > most_bytes && newest.size() > 2; newest.pop_front())
    bytes -= newest.front().bytes.size();
}

const picture::Item* TopicCards::item_of(const PartitionRecords& records,
                                         const StoredRecord& record) {
  auto& batches = batches_[records.name].newest;
  const auto batch = std::ranges::lower_bound(batches, record.fact, {}, &Batch::fact);
  if (batch == batches.end() || batch->fact != record.fact) return nullptr;
  const auto [item, is_new] = batch->items.try_emplace(record.offset);
  if (is_new) {
    const auto decoded = kafka::wire::decode(batch->bytes).value();  // The broker has validated it.
    for (const auto& [delta, one] : decoded.records) {
      if (decoded.header.base_offset.value() + delta == record.offset)
        item->second = item_of_record(one);
    }
  }
  return &item->second;
}

picture::Card TopicCards::card_of(const std::string& topic, const std::vector<RecordFates>& fates,
                                  const Rows& rows) {
  picture::Card card{.kind = "topic", .title = Phrase("Topic"), .name = topic};
  const auto first_duplicate =
      std::ranges::find_if(rows, [](const auto& each) { return each.second.is_duplicate; });
  struct Shown {
    bool is_pinned;
    sim::EventId fact;
    RecordNumber number;
    const PartitionRecords* records;
  };
  std::vector<Shown> shown;
  std::size_t partitions = 0;
  for (const auto& each : fates) {
    const auto& records = each.records();
    if (records.topic != topic || records.is_deleted) continue;
    ++partitions;
    std::size_t taken = 0;
    for (auto number = each.end(); number-- > records.begin();) {
      if (each[number] != Fate::in_log && each[number] != Fate::leaderless) continue;
      ++card.more;
      const auto row = first_duplicate == rows.end() ? rows.end() : rows.find({records.id, number});
      const bool is_pinned = row != rows.end() && row->second.is_duplicate &&
                             row->second.key == first_duplicate->second.key;
      if (++taken <= picture::most_items || is_pinned)
        shown.push_back({is_pinned, records[number].fact, number, &records});
    }
  }
  std::ranges::sort(shown, std::ranges::greater(), [](const Shown& one) {
    return std::tuple(one.is_pinned, one.fact, one.number);
  });
  shown.resize(std::min(shown.size(), picture::most_items));
  std::ranges::sort(shown, {}, [](const Shown& one) { return std::pair(one.fact, one.number); });
  for (const auto& [is_pinned, fact, number, records] : shown) {
    const auto& record = (*records)[number];
    const auto* known = item_of(*records, record);
    if (known == nullptr) continue;
    auto& item = card.items.emplace_back(*known);
    item.prefix = partitions > 1 ? format("{}@{}", records->name.partition, record.offset)
                                 : format("@{}", record.offset);
    item.at = record.at;
    const auto row = rows.find({records->id, number});
    if (row != rows.end()) item.key = *row->second.key;
    if (row == rows.end() || !row->second.is_duplicate) continue;
    item.flag = Phrase("duplicate");
    item.tone = picture::Tone::warning;  // An upsert may still absorb it.
  }
  card.more -= std::ssize(card.items);
  return card;
}

}  // namespace logquake::scenario::ledger
