// Remedies for Debezium's PostgreSQL connector. Source: docs/spec/postgres.md, 5.2.
#include <algorithm>

#include "models/connect/data/debezium_version.h"
#include "scenarios/common/section.h"
#include "scenarios/connect/plan/workers_debezium.h"
#include "scenarios/connect/postgres_excuses.h"
#include "scenarios/connect/remedies.h"
#include "scenarios/database/excuses.h"
#include "sim/base/ascii.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"

namespace logquake::scenario::remedies {
namespace {

std::string as_slot_name(const std::string& text) {
  auto name = lower_case(text).substr(0, 63);
  std::ranges::replace_if(
      name, [](char each) { return !is_digit(each) && (each < 'a' || each > 'z'); }, '_');
  return name;
}

class WalRemedies {
 public:
  WalRemedies(const Value& document, const Symptom& symptom)
      : document_(document), symptom_(symptom) {
    for (auto& each : sections(document, "connector"))
      (each.value("connector.class").find("postgres") != std::string::npos ? sources_ : others_)
          .push_back(std::move(each));
  }

  std::vector<Remedy> all() && {
    if (sources_.empty()) return {};
    if (is({excuses::slot_not_on_standby, excuses::ahead_of_standby, causes::unsynchronized_slot}))
      use_failover_slots();
    if (is({excuses::shared_slot, excuses::unpublished_table, causes::shared_publication}))
      separate_connectors();
    if (is({excuses::toast_placeholder})) log_whole_rows();
    if (is({excuses::skipped_truncate, causes::ignored_truncate})) pass_truncates();
    if (is({excuses::commit_offset})) avoid_commit_offsets();
    if (is({excuses::dropped_slot}))
      replace(next(Phrase("The slot then keeps WAL while the connector is stopped.")),
              "slot.drop.on.stop", "false");
    if (is({excuses::invalidated_slot, excuses::pg_slot_fills_disk})) advance_idle_slots();
    if (is({excuses::pg_no_replica_identity}))
      set(next(Phrase(
              "Drop the existing FOR ALL TABLES publication first. A captured table still needs a "
              "key.")),
          "publication.autocreate.mode", "filtered");
    if (is({causes::start_without_server}))
      upgrade(
          next(Phrase("This stands for an upgrade: Debezium retries its start from version 3.3.")));
    if (is({excuses::dropped_slot, excuses::slot_not_on_standby})) snapshot_again();
    for (const auto& server : sections(document_, "database")) {
      if (is({excuses::lost_wal}) && server.has("fsync"))
        server.set(next(Phrase("Commits take longer.")), "fsync", "on");
      if (is({excuses::invalidated_slot}) && server.has("max_slot_wal_keep_size")) {
        server.set(next(Phrase("A slot that is not read can then fill the disk.")),
                   "max_slot_wal_keep_size", "-1");
        remedies_.back().is_last_resort = true;
      }
    }
    return std::move(remedies_);
  }

 private:
  bool is(std::initializer_list<CauseEntry> entries) const { return has_cause(symptom_, entries); }
  Remedy& next(const Phrase& note) { return remedies_.emplace_back(Remedy{{}, note}); }

  void set(Remedy& remedy, const std::string& name, const std::string& wanted) const {
    for (const auto& source : sources_) source.set(remedy, name, wanted);
  }
  /// In the sources that set it.
  void replace(Remedy& remedy, const std::string& name, const std::string& wanted) const {
    for (const auto& source : sources_) {
      if (source.has(name)) source.set(remedy, name, wanted);
    }
  }

  void upgrade(Remedy& remedy) const {
    replace(remedy, connect::connector_version_setting, "3.3");
    for (const auto& workers : sections(document_, "connect"))
      workers.set_key(remedy, "debezium", "\"3.3\"");
  }

  void use_failover_slots() {
    auto& remedy = next(Phrase(
        "This needs PostgreSQL 17, Debezium 3.0.5 and a new slot. While a standby is down, no "
        "change reaches Kafka."));
    std::map<std::string, std::vector<std::string>> slots;  // by primary
    const auto servers = sections(document_, "database");
    const auto is_older = [](const Section& server) { return server.key("version", "17") < "17"; };
    if (std::ranges::any_of(servers, is_older)) return;
    for (const auto& standby : sections(document_, "replica")) {
      if (standby.text_key != "postgresql_conf") continue;
      const auto slot =
          standby.value("primary_slot_name", as_slot_name(standby.key("server", standby.path)));
      slots[standby.key("of", "database-1")].push_back(slot);
      standby.set(remedy, "primary_slot_name", slot);
      standby.set(remedy, "hot_standby_feedback", "on");
      standby.set(remedy, "sync_replication_slots", "on");
    }
    for (const auto& server : servers) {
      if (const auto own = slots.extract(server.key("server", "database-1")))
        server.set(remedy, "synchronized_standby_slots",
                   format("'{}'", logquake::joined(own.mapped())));
    }
    set(remedy, "slot.failover", "true");
    // Where no version is given, this setting implies one.
    const auto version = connect::parse_debezium_version(workers_debezium(document_));
    if (version && *version < connect::DebeziumVersion{3, 0, 5}) upgrade(remedy);
  }

  void separate_connectors() {
    auto& remedy = next(Phrase(
        "Each slot keeps its own WAL, and a publication must be older than its slot. Changes that "
        "were already missed need a new snapshot."));
    for (const auto& source : sources_) {
      const auto own = as_slot_name(source.value("name", source.key("name", source.path)));
      const auto is_shared = [&](const char* name, const char* usual) {
        // The first one keeps the name, so that no slot is left behind.
        return &*std::ranges::find(sources_, source.value(name, usual), [&](const Section& each) {
          return each.value(name, usual);
        }) != &source;
      };
      if (is_shared("slot.name", "debezium")) source.set(remedy, "slot.name", own);
      if (is({excuses::unpublished_table})) {
        source.set(remedy, "publication.autocreate.mode", "filtered");
      } else if (source.value("publication.autocreate.mode") != "filtered" &&
                 !is({causes::shared_publication})) {
        continue;
      }
      if (is_shared("publication.name", "dbz_publication"))
        source.set(remedy, "publication.name", "dbz_" + own);
    }
  }

  void log_whole_rows() {
    auto& remedy = next(Phrase(
        "This is ALTER TABLE ... REPLICA IDENTITY FULL: every update and delete then writes the "
        "whole old row to the WAL."));
    const std::string name = "replica.identity.autoset.values";
    const auto tables = scoped_names(symptom_, "table");

    const auto table = tables.empty() ? ".*" : tables.front().substr(tables.front().find('.') + 1);
    const auto rule =
        format("{}{}:FULL", table.find('.') == std::string::npos ? "public." : "", table);
    for (const auto& source : sources_) {
      const auto rules = source.settings.value(name);
      if (rules.find(rule) == std::string::npos)
        source.set(remedy, name, rules.empty() ? rule : format("{},{}", rules, rule));
    }
  }

  void pass_truncates() {
    auto& remedy = next(Phrase(
        "Every consumer must handle the truncate event. It has no key, so it is ordered only in a "
        "topic with one partition."));
    set(remedy, "skipped.operations", "none");
    for (const auto& sink : others_) {
      if (sink.value("connector.class").starts_with("io.debezium.connector.jdbc"))
        sink.set(remedy, "truncate.enabled", "true");
    }
  }

  void avoid_commit_offsets() {
    auto& remedy = next(Phrase(
        "Without heartbeats the slot keeps all WAL while the captured tables are quiet, which can "
        "fill the disk."));
    replace(remedy, "heartbeat.interval.ms", "0");
    replace(remedy, "provide.transaction.metadata", "false");
  }

  void advance_idle_slots() {
    auto& remedy = next(
        Phrase("With heartbeats, a restart can lose changes of an open transaction (PG-DBZ-12)."));
    remedy.limit = "The slot still keeps all WAL while the connector is down.";
    for (const auto& source : sources_) {
      if (source.number("heartbeat.interval.ms", 0) == 0)
        source.set(remedy, "heartbeat.interval.ms", "5000");
      source.set(remedy, "heartbeat.action.query",
                 "SELECT pg_logical_emit_message(true, 'heartbeat', '')");
    }
  }

  void snapshot_again() {
    auto& remedy = next(Phrase(
        "A new snapshot sends every row again, but not the deletes and intermediate versions of "
        "the gap."));
    set(remedy, "snapshot.mode", "when_needed");
  }

  const Value& document_;
  const Symptom& symptom_;
  std::vector<Section> sources_;
  std::vector<Section> others_;
  std::vector<Remedy> remedies_;
};

}  // namespace

std::vector<Remedy> of_postgres_cdc(const Value& document, const Symptom& symptom) {
  return WalRemedies(document, symptom).all();
}

}  // namespace logquake::scenario::remedies
