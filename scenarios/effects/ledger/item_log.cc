#include "scenarios/effects/ledger/item_log.h"

#include <algorithm>
#include <utility>

#include "harness/document/patterns.h"
#include "models/broker/topic_facts.h"
#include "scenarios/common/nodes.h"
#include "scenarios/effects/views/program_log.h"
#include "scenarios/platform/ledger/item_parts.h"
#include "scenarios/platform/ledger/ledger.h"
#include "scenarios/program_traffic/facts.h"
#include "scenarios/user_programs/facts.h"
#include "scenarios/user_programs/workloads/start_up_facts.h"
#include "sim/base/contains.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario::effects {
namespace {

Fields row_fields(const database::RowImage& row) {
  Fields fields;
  for (const auto& cell : row) add_fields(cell.column, cell.value.value_or(absent), fields);
  return fields;
}

EffectPlace table_place(const ledger::Databases& databases, const ledger::Server& server,
                        const std::string& table) {
  const auto primaries = std::ranges::count_if(
      databases.servers(), [](const auto& each) { return !each.second.is_replica(); });
  return {EffectPlace::Kind::table,
          primaries > 1 ? format("{} on {}", table, server.name()) : table};
}

/// "order:*" for "order:17", "/orders/*/pay" for "/orders/17/pay".
std::string without_ids(std::string name) {
  auto ids = config::all_matches(name, R"((?<![^:/])(?!v\d/)[^:/]*\d[^:/]*)");
  for (auto id = ids.rbegin(); id != ids.rend(); ++id)
    name.replace(id->begin, id->end - id->begin, "*");
  return name;
}

/// Adds the record to the item of its key. A null value deletes that, as compaction does.
void add_by_key(const Item& record, const std::string& raw_key,
                std::map<std::pair<std::string, std::string>, Item>& keys) {
  const auto& fields = record.now();
  const auto key = value_in(comparable({{"key", raw_key}}, 0), "key");
  auto& item = keys.try_emplace({record.place.name, key},
                                Item{.place = {EffectPlace::Kind::topic_by_key, record.place.name},
                                     .key = key,
                                     .is_secondary = !record.is_secondary})
                   .first->second;
  const bool is_tombstone = fields.contains("value") && fields.at("value") == absent;
  if (!is_tombstone || !item.versions.empty())
    item.versions.push_back({record.created(), is_tombstone ? Fields() : fields});
}

}  // namespace

ItemLog::ItemLog(sim::Simulation& simulation, const EffectsPlan& plan)
    : simulation_(simulation),
      ledger_(ledger::Ledger::of(simulation)),
      lag_(sim::SharedView<traffic::ConsumerLag>().fed_by(simulation.trace())) {
  LOGQUAKE_CHECK(ledger_ != nullptr, "`effects` is refused without programs, and on real servers");
  for (const auto& input : plan.inputs) {
    ledger_->note_followed(input.sample.topic);
    for (const auto& effect : input.effects)
      ledger_->note_followed(is_topic(effect.place) ? effect.place.name : "");
  }
}

void ItemLog::begin() {
  began_ = simulation_.now();
  Observation ignored;
  read_tables(items_, ignored);
}

void ItemLog::note_topic(const sim::TraceEvent& event) {
  const auto* created = event.as<kafka::TopicCreated>();
  if (created != nullptr &&
      config::has_match(created->configs, "cleanup.policy=(delete, ?)?compact"))
    compacted_.insert(created->topic);
}

Duration ItemLog::now() const { return simulation_.now() - began_; }

bool ItemLog::has_topic(const std::string& topic) const {
  return ledger_->readers().topics().has_topic(topic);
}

Item& ItemLog::write(Items& items, const EffectPlace& place, const std::string& key,
                     Fields fields) const {
  auto& item = items.try_emplace({place, key}, Item{place, key}).first->second;
  if (item.versions.empty() || item.now() != fields) {
    item.versions.push_back({now(), std::move(fields)});
    ++revision_;
  }
  return item;
}

void ItemLog::on_fact(const sim::TraceEvent& event, bool is_of_program) {
  const auto write_row = [&](const auto& change, const std::string& key, Fields fields) {
    const auto* server = ledger_->databases().find(event.node_name);
    if (server == nullptr || server->is_replica()) return;
    const auto place = table_place(ledger_->databases(), *server, change.table);
    // The table was dropped or truncated, and its serial ids start again.
    if (const auto old = items_.find({place, key}); event.as<database::RowInserted>() != nullptr &&
                                                    old != items_.end() &&
                                                    !old->second.now().empty()) {
      auto gone = items_.extract(old);
      // The same in every run, so that findings are merged and can be accepted.
      while (gone.key().second == key || items_.contains(gone.key()))
        gone.key().second += " (earlier)";
      gone.mapped().key = gone.key().second;
      items_.insert(std::move(gone));
    }
    auto& item = write(items_, place, key, std::move(fields));
    if (item.versions.size() == 1)
      item.transaction = format("{} {}", event.node_name, change.commit.value());
  };
  if (const auto* inserted = event.as<database::RowInserted>()) {
    write_row(*inserted, inserted->key, row_fields(inserted->row));
  } else if (const auto* updated = event.as<database::RowUpdated>()) {
    if (updated->key_before != updated->key) write_row(*updated, updated->key_before, {});
    write_row(*updated, updated->key, row_fields(updated->row));
  } else if (const auto* deleted = event.as<database::RowDeleted>()) {
    write_row(*deleted, deleted->key, {});
  } else if (event.as<kafka::BatchAppended>() != nullptr) {
    ++revision_;
  } else if (const auto* fetched = event.as<traffic::Fetched>()) {
    if (event.node_name == test_client_node) return;
    for (auto offset = fetched->offset; offset <= fetched->last_offset; ++offset)
      ++fetches_[{fetched->partition, offset}][fetched->program];
  } else if (const auto* call = event.as<CallAnswered>()) {
    // A call to a tested program counts by what that program then writes.
    if (!is_of_program) note_call(*call, std::to_string(event.id.value()));
  } else if (const auto* output = event.as<ProgramOutput>(); output != nullptr && is_of_program) {
    for (const int number : markers_in(output->line))
      write(items_, log_place(output->program, output->line),
            format("{} {}", event.id.value(), number), {{"marker", marker_of(number)}})
          .nature = Item::Nature::repeatable;
  }
}

void ItemLog::note_call(const CallAnswered& call, const std::string& key) {
  const auto& request = *call.data;
  if (call.caller == test_client_node || call.is_replay || call.status / 100 != 2) return;
  Fields fields{{"path", request.target}};
  for (const auto& each : config::all_matches(request.target, "[?&]([^=&]+)=([^&]*)"))
    fields["query." + each.groups[1]] = each.groups[2];
  add_fields("body", request.body, fields);
  auto& item = write(items_,
                     {EffectPlace::Kind::stub, format("{} {} {}", call.service, request.method,
                                                      without_ids(request.path()))},
                     key, std::move(fields));
  if (request.method == "GET" || request.method == "HEAD") item.nature = Item::Nature::read;
  if (request.method == "PUT" || request.method == "DELETE") item.nature = Item::Nature::repeatable;
}

void ItemLog::on_store_read(const std::string& node, StoreKind kind,
                            const std::vector<StoreEntry>& entries) {
  auto& items = stored_[node];
  std::set<Items::key_type> present;
  for (const auto& entry : entries) {
    const bool is_redis = kind == StoreKind::redis;
    const auto place = is_redis
                           ? EffectPlace{EffectPlace::Kind::redis, without_ids(entry.container)}
                           : EffectPlace{EffectPlace::Kind::collection, entry.container};
    const auto key = !is_redis           ? entry.key
                     : entry.key.empty() ? entry.container
                                         : format("{} {}", entry.container, entry.key);
    std::map<std::string, Fields> parts;
    for (const auto& [name, value] : entry.fields) {
      // A hash with ids for names is a collection, as in HSET orders 17 {...}.
      const bool is_member = is_redis && config::has_match(name, R"(^\d+$|[\da-f]{7})");
      auto& fields = parts[is_member ? format("{} {}", key, name) : key];
      if (is_redis) fields["key"] = is_member ? name : entry.container;
      add_fields(is_member ? "value" : name, value, fields);
    }
    for (auto& [name, fields] : parts) {
      present.emplace(place, name);
      auto& item = write(items, place, name, std::move(fields));
      constexpr Duration longest_run = 20min;
      if (item.versions.back().at == now())
        item.expires_soon = entry.expires_in.value_or(longest_run) < longest_run;
    }
  }
  for (const auto& [name, item] : items) {
    if (!present.contains(name)) write(items, name.first, name.second, {});
  }
}

void ItemLog::read_tables(Items& items, Observation& observation) const {
  const bool is_first = items.empty();
  for (const auto& [node, server] : ledger_->databases().servers()) {
    if (server.engine_kind().has_schemas) add_once(observation.postgres_servers, node);
    for (const auto& table :
         server.is_replica() ? std::vector<std::string>() : server.table_names()) {
      const auto contents = server.contents(table);
      observation.tables.push_back(table);
      if (!contents) continue;
      const auto place = table_place(ledger_->databases(), server, table);
      observation.key_columns[place.name] = server.key_columns(table);
      const auto& loss = server.last_loss();
      const auto correct = [&](const std::string& key, Fields fields) {
        const auto before = revision_;
        auto& item = write(items, place, key, std::move(fields));
        if (std::exchange(revision_, before) != before && loss && !is_first)
          item.lost_by = loss->allowed_by.text;
      };
      for (const auto& [key, row] : contents->rows) correct(key, row_fields(row));
      for (auto at = items.lower_bound({place, ""}); at != items.end() && at->first.first == place;
           ++at) {
        if (!contents->rows.contains(at->first.second)) correct(at->first.second, {});
      }
    }
  }
}

void ItemLog::read_topics(Observation& observation) const {
  ledger::ItemParts parts(simulation_);
  auto lags = lag_->behind();
  // The last one is blamed, and a consumer that writes nothing explains no missing effect.
  std::stable_partition(lags.begin(), lags.end(), [&observation](const auto& lag) {
    return std::ranges::none_of(observation.steps, [&lag](const Step& each) {
      return each.program == lag.program && each.is_write();
    });
  });
  std::map<std::pair<std::string, std::string>, Item> keys;
  for (const auto& fates : ledger_->fates_now()) {
    const auto& records = fates.records();
    ledger::RecordContents contents;
    for (auto number = records.begin(); number < records.end(); ++number) {
      const auto& stored = records[number];
      const auto& record = contents.of(stored);
      Sample sample{.topic = records.topic,
                    .key = parts.of(record, "key").text.value_or(""),
                    .body = parts.of(record, "value").text.value_or(absent)};
      const auto key = sample.key;
      Fields fields;
      add_fields("key", key, fields);
      fields.try_emplace("key", key);
      add_fields("value", sample.body, fields);
      for (const auto& header : record.headers) {
        if (header.value)
          fields["header." + header.key] = sample.headers[header.key] =
              logquake::text_of(*header.value);
      }
      if (std::ranges::count(observation.own_records, records.topic, &Sample::topic) == 0) {
        sample.avro_schema = parts.schema_of(record.value);
        observation.own_records.push_back(std::move(sample));
      }
      Item item{{EffectPlace::Kind::topic, records.topic},
                format("{} {}", records.name, number),
                {{stored.at - began_, std::move(fields)}},
                stored.transaction ? Item::Nature::transactional : Item::Nature::repeatable,
                compacted_.contains(records.topic)};
      const bool is_lost = fates[number] == ledger::Fate::lost;
      if (is_lost || fates.why_invisible(number)) item.versions.push_back({now(), {}});
      if (is_lost && stored.is_acknowledged) item.lost_by = fates.why_lost(number).allowed_by.text;
      if (const auto readers = fetches_.find({records.name, stored.offset});
          readers != fetches_.end()) {
        for (const auto& [program, times] : readers->second)
          item.deliveries = std::max(item.deliveries, times);
      }
      for (const auto& lag : lags) {
        if (lag.partition == records.name && stored.offset >= lag.offset && !item.now().empty())
          item.backlog = {lag.program, to_string(lag.partition), lag.offset};
      }
      if (!key.empty() && !item.now().empty()) add_by_key(item, key, keys);
      observation.items.push_back(std::move(item));
    }
  }
  for (auto& [name, item] : keys) {
    // A key that went to several partitions.
    std::ranges::stable_sort(item.versions, {}, &Item::Version::at);
    if (!item.versions.empty()) observation.items.push_back(std::move(item));
  }
}

void ItemLog::fill(Observation& observation) const {
  observation.items.clear();
  observation.tables.clear();
  auto items = items_;
  read_tables(items, observation);
  for (auto& [name, item] : items) observation.items.push_back(std::move(item));
  for (const auto& [node, stored] : stored_) {
    for (const auto& [name, item] : stored) observation.items.push_back(item);
  }
  read_topics(observation);
  std::ranges::stable_sort(observation.items, {}, &Item::created);
}

}  // namespace logquake::scenario::effects
