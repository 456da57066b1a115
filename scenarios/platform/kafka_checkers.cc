#include "scenarios/platform/kafka_checkers.h"

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

#include "models/broker/config.h"
#include "models/client/config.h"
#include "models/database/server/server.h"
#include "scenarios/common/key_choices.h"
#include "scenarios/connect/plan/mirror_reader.h"
#include "scenarios/connect/plan/placed_connector.h"
#include "scenarios/connect/plan/row_route_reader.h"
#include "scenarios/database/plan/database_users.h"
#include "scenarios/database/views/table_place.h"
#include "scenarios/platform/checkers.h"
#include "scenarios/platform/kafka_keys.h"
#include "scenarios/platform/ledger/ledger.h"
#include "sim/base/format.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario {
namespace {

/// The part of the platform whose every run a checker watches, whether asked for or not.
enum class Watches : std::uint8_t {
  what_is_asked,
  brokers,
  databases,
  binary_logs,
  replicas,
  connect,
  captures,
  workers
};

struct CheckerRow {
  std::string_view name;   // as `checker = "..."` has it, and the factory
  std::string_view about;  // the clauses, and what they promise in one sentence
  Watches watches = Watches::what_is_asked;
  CheckerFactory (*make)(const KafkaPlan&) = nullptr;  // null for those that watch nothing unasked
  /// The keys that its [[expect]] has besides `checker`, and what reads them. Without a reader it
  /// does what it does unasked.
  std::vector<KeyChoice> (*keys)() = nullptr;
  CheckerFactory (*read)(TableReader& parameters, KafkaPlan& plan) = nullptr;
};

template <CheckerFactory (*factory)()>
CheckerFactory plain(const KafkaPlan&) {
  return factory();
}
template <CheckerFactory (*factory)(DurabilityProfile)>
CheckerFactory by_durability(const KafkaPlan& plan) {
  return factory(plan.durability);
}
template <CheckerFactory (*factory)()>
CheckerFactory asked(TableReader&, KafkaPlan&) {
  return factory();
}

std::vector<KeyChoice> answer_keys() {
  const AnswerTimes times;
  return {
      duration_key("to_producers", times.to_producers,
                   "from the moment a batch is committed to the answer under `acks=all`"),
      duration_key("in_peace", times.in_peace,
                   "while no fault has struck: from the append to any answer, and to its delivery"),
      duration_key("rebalances", times.rebalances,
                   "likewise: from a member's coming or going to the new assignment")};
}
CheckerFactory read_answers(TableReader& parameters, KafkaPlan&) {
  AnswerTimes times;
  times.to_producers = parameters.duration("to_producers", times.to_producers, 1ms);
  times.in_peace = parameters.duration("in_peace", times.in_peace, 1ms);
  times.rebalances = parameters.duration("rebalances", times.rebalances, 1ms);
  return answers_come_in_time(times);
}

kafka::BrokerConfig brokers_of(const KafkaPlan& plan) {
  const auto properties = kafka::parse_properties(plan.cluster.broker_properties);
  const auto broker = kafka::BrokerConfig::from(properties ? *properties : kafka::Properties{});
  return broker ? *broker : kafka::BrokerConfig{};
}

CheckerFactory read_sequences(TableReader&, KafkaPlan& plan) {
  // Brokers count from the records' timestamps, and the clocks of producers may be behind.
  return sequences_go_on(brokers_of(plan).producer_id_expiration / 2);
}

CheckerFactory watch_drops(const KafkaPlan& plan) {
  std::set<std::string> tolerant;
  auto bodies = plan.operations.connectors;
  bodies.insert(bodies.end(), plan.typed_connectors.begin(), plan.typed_connectors.end());
  for (const auto& body : bodies) {
    const auto connector = posted_connector(body);
    if (trimmed_value(connector.value("errors.tolerance")) == "all")
      tolerant.insert(connector.name);
  }
  return no_silent_drop(std::move(tolerant));
}

CheckerFactory watch_group_offsets(const KafkaPlan& plan) {
  // One broker may have its own retention, and their clocks are not quite the same.
  const bool are_alike = std::ranges::none_of(
      plan.cluster.own_broker_properties,
      [](const auto& own) { return own.second.find("offsets.retention") != std::string::npos; });
  return group_offsets_are_kept_for(are_alike ? brokers_of(plan).offsets_retention / 2
                                              : Duration{});
}

CheckerFactory read_shares(TableReader&, KafkaPlan& plan) {
  std::map<std::string, std::optional<EvenGroup>> alike;
  for (const auto& each : plan.consume) {
    const auto config = kafka::parse_consumer_config(each.workload.config);
    if (!config) continue;
    const EvenGroup group{config->group_id, config->assignors.front(), each.workload.topics};
    auto& known = alike.try_emplace(group.group, group).first->second;
    if (known && (known->assignor != group.assignor || known->topics != group.topics))
      known.reset();
  }
  std::vector<EvenGroup> groups;
  for (const auto& [name, group] : alike) {
    if (group) groups.push_back(*group);
  }
  return shares_are_even(std::move(groups));
}

CheckerFactory read_replacements(TableReader& parameters, KafkaPlan& plan) {
  const auto is_static = [](const KafkaPlan::Group& group) {
    return group.workload.config.contains("group.instance.id");
  };
  if (std::none_of(plan.consume.begin(), plan.consume.end(), is_static)) {
    parameters.fail("checker",
                    "\"replaced-members-stay-gone\" needs a consumer with a group.instance.id");
  }
  return replaced_members_stay_gone();
}

std::vector<KeyChoice> route_keys() {
  return {text_key("from", needed_key, "where the rows are written, `database.table`"),
          text_key("to", needed_key, "where they must arrive, `database.table`"),
          text_key("key", RowRoute{}.key, "the column by which rows are known at both ends")};
}
std::vector<KeyChoice> mirror_keys() { return {route_keys()[0], route_keys()[1]}; }
CheckerFactory read_rows_converge(TableReader& parameters, KafkaPlan& plan) {
  plan.routes.push_back(read_row_route(parameters, plan));
  return rows_converge(plan.routes.back());
}

CheckerFactory on_primary(CheckerFactory checker, const std::string& table, KafkaPlan& plan) {
  const auto* server = server_of(plan.cluster, table.substr(0, table.find('.')));
  if (!plan.has_replicas || server == nullptr) return checker;
  return on_server(std::move(checker), table, server->node);
}

std::vector<KeyChoice> table_key() {
  return {text_key("table", needed_key, "the table, `database.table`")};
}
std::vector<KeyChoice> fold_keys() {
  return {text_key("topic", needed_key, "the topic"), table_key().front()};
}
std::vector<KeyChoice> patience_key() {
  return {duration_key("within", source_offset_patience, "how soon")};
}

CheckerFactory read_leads_to(TableReader& parameters, KafkaPlan& plan) {
  plan.leads_to.push_back(ledger::read_leads_to(parameters, ledger::database_names(plan)));
  return ledger::leads_to_checker(plan.leads_to.size() - 1);
}

/// To add a checker: declare it in checkers.h, and give it a row here. Findings of one run are told
/// in this order.
constexpr auto checker_table = std::to_array<CheckerRow>({
    {"acked-records-survive", "K-INV-1: what was acknowledged is in every later leader's log",
     Watches::brokers, by_durability<acked_records_survive>},
    {"replicas-agree", "K-INV-2, 10, 11, 17: the replicas' logs are one log", Watches::brokers,
     plain<replicas_agree>},
    {"one-leader-per-epoch", "K-INV-12: one broker appends under one leader epoch",
     Watches::brokers, plain<one_leader_per_epoch>},
    {"high-watermark-never-falls", "K-INV-7: within one leader epoch", Watches::brokers,
     plain<high_watermark_never_falls>},
    {"in-sync-means-caught-up", "K-INV-15, 16: nobody joins the ISR who lags", Watches::brokers,
     plain<in_sync_means_caught_up>},
    {"committed-offsets-exist", "K-INV-63: no group commits beyond the end of a log",
     Watches::brokers, plain<committed_offsets_exist>},
    {"controllers-take-turns", "K-INV-14: one controller at a time writes partition states",
     Watches::brokers, plain<controllers_take_turns>},
    {"controller-epochs-have-one-owner",
     "Z-INV-27: what controllers write is grouped by epoch, and each epoch is one broker's",
     Watches::brokers, plain<controller_epochs_have_one_owner>},
    {"followers-copy-their-term", "K-REP-11: no follower copies what a later term has written",
     Watches::brokers, plain<followers_copy_their_term>},
    {"log-start-within-watermark", "K-INV-8: no log begins beyond its high watermark",
     Watches::brokers, plain<log_start_within_watermark>},
    {"promises-hold-when-made",
     "K-REP-26, K-INV-4, 5, 6, 8, 16, 20: what is acknowledged, committed or in sync is so at that "
     "moment, by the logs of all who matter",
     Watches::brokers,
     [](const KafkaPlan& plan) {
       if (plan.is_served) return promises_hold_when_made(DurabilityProfile{}, {});
       return promises_hold_when_made(plan.durability, plan.own_min_insync);
     }},
    {"roles-never-go-back", "K-INV-9, 13: no role of an earlier epoch, no log that begins lower",
     Watches::brokers, plain<roles_and_starts_never_go_back>},
    {"groups-go-forward",
     "K-INV-60, 61, 63, 65, 70: generations and commits rise, and are of what was delivered",
     Watches::brokers, plain<groups_go_forward>},
    {"every-send-ends",
     "K-PRD-13: an application hears of each record it has sent within delivery.timeout.ms",
     Watches::brokers, [](const KafkaPlan& plan) { return every_send_ends(plan.produce); }},
    {"group-offsets-are-kept",
     "K-INV-62, 64: offsets are stored for current generations only, and none expires in a "
     "rebalance or too soon",
     Watches::brokers, watch_group_offsets},
    {.name = "commits-survive",
     .about = "K-INV-62: a member begins no lower than its group has committed",
     .watches = Watches::brokers,
     .make = [](const KafkaPlan&) { return commits_survive(false); },
     .read = [](TableReader&, KafkaPlan&) { return commits_survive(true); }},
    {"zookeeper-writes-survive", "Z-INV-6: a write that was acknowledged is there after a recovery",
     Watches::brokers, plain<acknowledged_writes_survive>},
    {"zookeeper-events-come-first",
     "Z-INV-19: who watches what it writes hears of it before the reply", Watches::brokers,
     plain<events_before_replies>},
    {"zookeeper-sessions-end-right",
     "Z-INV-12, 13, Z-SE-13: sessions end after their timeout, with their ephemerals, and for no "
     "stranger",
     Watches::brokers, plain<sessions_end_right>},
    {"committed-transactions-survive", "C-DB-62: a durable commit is there after a recovery",
     Watches::databases, plain<committed_transactions_survive>},
    {"rows-follow-their-versions",
     "C-INV-80, 81: each change of a row begins where the last committed one ended",
     Watches::databases, plain<rows_follow_their_versions>},
    {"tables-equal-their-log",
     "C-INV-80: a server's tables are what a replay of its binary log makes", Watches::binary_logs,
     plain<tables_equal_their_log>},
    {"replicas-follow",
     "C-INV-82, C-DB-72: a replica has its primary's tables, and what it has acknowledged",
     Watches::replicas, plain<replicas_follow>},
    {"source-offsets-are-covered", "C-INV-20: no stored source offset runs ahead of Kafka",
     Watches::connect, plain<source_offsets_are_covered>},
    {"sink-offsets-are-covered", "C-INV-21: no sink offset runs ahead of its database",
     Watches::connect, plain<sink_offsets_are_covered>},
    {"no-silent-drop",
     "C-INV-65: a record is left out only as the settings say, and with its dead letter",
     Watches::connect, watch_drops},
    {"failures-are-explained",
     "C-TSK-1, C-INV-62: a connector that has FAILED is told, and works again in the end",
     Watches::connect, plain<failures_are_explained>},
    {"changes-are-captured",
     "C-INV-15: every row change in a binary log reaches Kafka at least once", Watches::captures,
     [](const KafkaPlan& plan) { return changes_are_captured(captures_of(plan)); }},
    {"tasks-run-once",
     "C-INV-40: of several workers each runs its own tasks, and none without its group",
     Watches::workers, plain<tasks_run_once>},
    {.name = "answers-come-in-time",
     .about = "K-REP-26, K-API-1e: whom a leader could answer it answers, and in time",
     .keys = answer_keys,
     .read = read_answers},
    {.name = "commits-follow-processing",
     .about = "K-INV-65: a group commits only what it has processed",
     .read = asked<commits_follow_processing>},
    {.name = "orders-fit-lives",
     .about = "K-CTL-9: no broker obeys what was ordered in its earlier life",
     .read = asked<orders_fit_lives>},
    {.name = "epochs-match",
     .about =
         "K-INV-3: the same offset and leader epoch mean the same record, and the same before it",
     .read = asked<epochs_match>},
    {.name = "sequences-go-on",
     .about = "K-INV-19, 42: a leader takes the sequence that comes next by its log, and no other",
     .read = read_sequences},
    {.name = "shares-are-even",
     .about = "K-INV-68: of members that read alike none has two partitions more than another",
     .read = read_shares},
    {.name = "replaced-members-stay-gone",
     .about = "K-INV-64: a static member that has been replaced is never a member again",
     .read = read_replacements},
    {.name = "order-per-key",
     .about = "K-INV-18, 40, 41: read once, in the order of sending, unchanged",
     .read =
         [](TableReader&, KafkaPlan& plan) {
           plan.judges_order = true;
           return order_per_key(plan.durability);
         }},
    {.name = "history",
     .about =
         "K-ANO-1, 3, 4, 7, 11, 14, K-INV-43, 66, 69: what clients saw fits what a fresh consumer "
         "reads in the end",
     .read =
         [](TableReader& parameters, KafkaPlan& plan) {
           plan.reads_in_the_end = plan.cluster.brokers > 0;
           if (!plan.reads_in_the_end) parameters.fail("checker", "\"history\" needs a [cluster]");
           return client_history();
         }},
    {.name = "source-offsets-are-stored",
     .about = "C-SRC-4: what Kafka has acknowledged is soon stored as read",
     .keys = patience_key,
     .read =
         [](TableReader& parameters, KafkaPlan&) {
           return source_offsets_are_stored(parameters.duration("within", source_offset_patience));
         }},
    {.name = "table-is-the-fold",
     .about = "C-INV-60: a table has a row for each key of a topic that was not deleted last",
     .keys = fold_keys,
     .read =
         [](TableReader& parameters, KafkaPlan& plan) {
           plan.folded_topics.push_back(parameters.required_text("topic"));
           const auto table = parameters.required_text("table");
           return on_primary(table_is_fold(plan.folded_topics.back(), table), table, plan);
         }},
    {.name = "table-is-mirrored",
     .about = "C-INV-64: a log-based connector and an upserting sink keep a table equal to another",
     .keys = mirror_keys,
     .read =
         [](TableReader& parameters, KafkaPlan& plan) {
           auto mirror = read_mirror(parameters, plan);
           plan.folded_topics.push_back(mirror.topic);
           return table_is_mirrored(std::move(mirror));
         }},
    {.name = "ids-are-new",
     .about = "C-DB-15: a table never has an id again that an earlier row had",
     .keys = table_key,
     .read =
         [](TableReader& parameters, KafkaPlan& plan) {
           const auto table = parameters.required_text("table");
           return on_primary(ids_are_new(table), table, plan);
         }},
    {.name = ledger::leads_to_name,
     .about = "every acknowledged record or row of `from` is in `to`, and `to` has nothing else",
     .keys = ledger::leads_to_keys,
     .read = read_leads_to},
    {.name = "rows-converge",
     .about =
         "C-INV-12, 18, 61, 63: the rows of one table arrive in another, through the connectors",
     .keys = route_keys,
     .read = read_rows_converge},
});

bool is_there(Watches part, const KafkaPlan& plan) {
  const ClusterSettings& cluster = plan.cluster;
  switch (part) {
    case Watches::what_is_asked:
      return false;
    case Watches::brokers:
      return cluster.brokers > 0;
    case Watches::databases:
      return !cluster.databases.empty();
    case Watches::binary_logs:
      return std::ranges::any_of(cluster.databases, [](const auto& server) {
        return server_settings_of(server).binlog.has_value();
      });
    case Watches::replicas:
      return plan.has_replicas;
    case Watches::connect:
      return cluster.connect_workers > 0;
    case Watches::captures:
      return !captures_of(plan).empty();
    case Watches::workers:
      return cluster.connect_workers > 1;
  }
  return false;
}

}  // namespace

std::vector<Choice> kafka_checkers() {
  std::vector<Choice> choices;
  for (const auto& row : checker_table) {
    choices.push_back({std::string(row.name), std::string(row.about),
                       row.keys == nullptr ? std::vector<KeyChoice>{} : row.keys()});
  }
  return choices;
}

std::vector<CheckerFactory> standing_checkers(const KafkaPlan& plan) {
  std::vector<CheckerFactory> factories;
  for (const auto& row : checker_table) {
    // A broker stores whatever offset it is sent, and real clients may mean it.
    if (plan.is_served && row.name == "committed-offsets-exist") continue;
    if (is_there(row.watches, plan)) factories.push_back(row.make(plan));
  }
  return factories;
}

std::optional<CheckerFactory> read_checker(const std::string& name, TableReader& parameters,
                                           KafkaPlan& plan) {
  const auto* row = std::find_if(checker_table.begin(), checker_table.end(),
                                 [&name](const CheckerRow& each) { return each.name == name; });
  if (row != checker_table.end() && row->read != nullptr) return row->read(parameters, plan);
  if (row != checker_table.end() && is_there(row->watches, plan)) return row->make(plan);
  parameters.fail("checker", format("\"{}\" has nothing to watch: expected a [cluster], a "
                                    "[[database]] or [connect] that it is about",
                                    name));
  return std::nullopt;
}

}  // namespace logquake::scenario
