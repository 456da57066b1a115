#include "models/connect/cdc/schema_history.h"

#include <algorithm>
#include <utility>

#include "models/client/admin.h"
#include "models/connect/cdc/cdc_facts.h"
#include "sim/base/format.h"

namespace logquake::connect {
namespace {

constexpr Duration history_budget = 60s;  // chosen: as long as an API call of a client may take

Error history_failure(const std::string& cause) {
  return {ErrorCode::retriable, format("{}: {}", history_unreachable, cause)};
}

}  // namespace

Status SchemaHistory::open() {
  if (const auto topic = setting_in(settings_.history, "kafka.topic"); !topic.empty())
    return open_topic(topic);
  const std::string& name = settings_.history.at("file.filename");
  auto file = context_.node.disk().open("schema-history/" + name.substr(name.rfind('/') + 1),
                                        sim::Open::create);
  const auto bytes = file ? file->read_all() : file.error();
  if (!bytes) return history_failure(to_string(bytes.error()));
  file_ = std::move(*file);
  lines_.clear();
  for (std::string_view rest = text_of(*bytes); rest.find('\n') != std::string_view::npos;
       rest.remove_prefix(lines_.back().size() + 1))
    lines_.emplace_back(rest.substr(0, rest.find('\n')));
  return {};
}

Status SchemaHistory::open_topic(const std::string& topic) {
  const kafka::Config client{{"bootstrap.servers", context_.brokers},
                             {"client.id", settings_.prefix + "-schemahistory"}};
  auto admin = kafka::Admin::create(context_.node, client);
  if (!admin) return history_failure(to_string(admin.error()));
  kafka::NewTopic wanted;
  wanted.name = topic;
  wanted.partitions = 1;
  wanted.replication = -1;
  wanted.configs = {
      {"cleanup.policy", "delete"}, {"retention.ms", "-1"}, {"retention.bytes", "-1"}};
  if (const auto made = admin->create_topic(wanted);
      !made && !made.is(kafka::ErrorCode::topic_already_exists))
    return history_failure(to_string(made.error()));
  if (!topic_) {
    TopicLog::Settings log{topic, client, client};
    for (const auto& [name, value] : settings_.history) {
      if (name.starts_with("producer.")) log.producer[name.substr(name.find('.') + 1)] = value;
    }
    log.consumer["auto.offset.reset"] = "earliest";
    topic_.emplace(context_.node, std::move(log), [this](const kafka::ConsumerRecord& read) {
      if (read.record.value) lines_.emplace_back(text_of(*read.record.value));
    });
    if (auto started = topic_->start(); !started) return started;
  }
  const Status read = topic_->read_to_end(history_budget);
  return read ? read : history_failure(read.error().message);
}

Status SchemaHistory::add(const CdcOffset& offset, const std::string& database,
                          const std::string& ddl) {
  return add_with_tables(offset, database, ddl, {});
}

Status SchemaHistory::add_with_tables(const CdcOffset& offset, const std::string& database,
                                      const std::string& ddl, const Json::Array& tables) {
  Json record(Json::Object{{"source", Json::Object{{"server", settings_.prefix}}},
                           {"position", offset.json()},
                           {"databaseName", database},
                           {"ddl", ddl}});
  if (!tables.empty()) record.set("tableChanges", tables);
  const std::string line = to_json_text(record);
  if (topic_) {
    const Status written = topic_->write({}, line, history_budget);
    return written ? written : history_failure(written.error().message);
  }
  const auto written = file_.value().append(view_of(line + "\n"));
  return written ? Status() : history_failure(to_string(written.error()));
}

void SchemaHistory::replay(const CdcOffset& offset, TableStructures& structures) const {
  std::optional<CdcOffset> last;  // of the log's own: a restart notes some again
  for (const std::string& line : lines_) {
    const auto record = parse_json(line);
    if (!record) continue;
    const auto text = [&record](std::string_view name) {
      const Json* found = record->find(name);
      return found == nullptr || found->text() == nullptr ? std::string() : *found->text();
    };
    const Json* position = record->find("position");
    const CdcOffset at = position == nullptr ? CdcOffset{} : CdcOffset::of(*position);
    // What a snapshot found was so before its position; a definition at the offset is read again.
    if (at.is_in_snapshot ? !is_at_or_before(at, offset)
                          : is_at_or_before(offset, at) || (last && !is_at_or_before(*last, at)))
      continue;
    // A blocking snapshot records several tables at one position; whole definitions can be repeated.
    if (at.is_in_snapshot || !last || !is_at_or_before(at, *last))
      structures.apply(text("databaseName"), text("ddl"));
    last = at.is_in_snapshot ? std::nullopt : std::optional(at);
    const Json* tables = record->find("tableChanges");
    if (tables == nullptr || tables->array() == nullptr) continue;
    for (const Json& table : *tables->array()) {
      const std::string owner = text_member(table, "databaseName");
      structures.apply(
          owner, "DROP TABLE IF EXISTS " + database::quoted_name(text_member(table, "table")));
      structures.apply(owner, text_member(table, "ddl"));
    }
  }
}

}  // namespace logquake::connect
