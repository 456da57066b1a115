#include "scenarios/kafka/remedies.h"

#include <algorithm>

#include "harness/document/value.h"
#include "harness/scenario/default_platform.h"
#include "importers/client_libraries.h"
#include "scenarios/common/section.h"
#include "scenarios/kafka/excuses.h"
#include "sim/base/format.h"
#include "sim/base/phrase.h"
#include "sim/base/setting_values.h"

namespace logquake::scenario::remedies {
namespace {

/// Where one client is configured. Later levels override earlier ones.
struct Client {
  struct Level {
    Section section;
    std::string prefix{};
  };
  std::vector<Level> levels;

  const Level& level_of(const std::string& name) const {
    for (auto level = levels.rbegin(); level != levels.rend(); ++level) {
      if (level->section.has(level->prefix + name)) return *level;
    }
    return levels.back();
  }
  std::string value(const std::string& name) const {
    auto own = library();
    own.producer_defaults.merge(own.consumer_defaults);
    return level_of(name).section.value(level_of(name).prefix + name, own.producer_defaults[name]);
  }
  config::ClientLibrary library() const {
    const auto& section = levels.back().section;
    const auto named =
        config::client_library(section.table == nullptr ? "" : section.key("library"));
    return named ? *named : config::ClientLibrary{};
  }
  void set(Remedy& remedy, const std::string& name, const std::string& wanted) const {
    if (value(name) != wanted)
      level_of(name).section.set(remedy, level_of(name).prefix + name, wanted);
  }
};

class KafkaRemedies {
 public:
  KafkaRemedies(const Value& document, const Pipeline& pipeline, const Symptom& symptom)
      : document_(document),
        pipeline_(pipeline),
        symptom_(symptom),
        cluster_(sections(document, "cluster").front()) {}

  std::vector<Remedy> all() && {
    const bool is_internal = symptom_.kind == report::HarmKind::internal_loss;
    if (is({excuses::acks_1, causes::acks_0}))
      for (const auto& each : clients("producer")) require_all_acks(next(), each);
    if (is({excuses::retry_without_idempotence, excuses::overtaking_retry})) enable_idempotence();
    if (is({excuses::unclean_election}))
      set_for_topics(next(), "unclean.leader.election.enable", "", "false", "false");
    if (is({excuses::isr_is_gone, causes::single_replica})) replicate_data(next(), 3);
    if (is_internal ||
        is({excuses::no_offsets_topic, causes::begins_at_earliest, causes::lost_offsets,
            causes::single_offsets_replica}) ||
        (symptom_.kind == report::HarmKind::outage &&
         is({excuses::unsynced_power_loss, excuses::lost_segment, excuses::reused_epoch,
             excuses::lost_broker_disk})))
      replicate_internal_topics(next(), 3);
    if (is({causes::one_in_sync, causes::begins_at_earliest, causes::lost_offsets}) ||
        (is_internal && is({excuses::unsynced_power_loss, excuses::lost_segment,
                            excuses::reused_epoch, excuses::lost_broker_disk})))
      require_two_replicas();
    if (is({excuses::unsynced_power_loss, excuses::lost_segment, excuses::reused_epoch}) &&
        !is_internal)
      survive_power_loss();
    if (is({causes::read_uncommitted})) {
      for (const auto& each : clients("consumer"))
        each.set(next(), "isolation.level", "read_committed");
    }
    if (is({excuses::hanging_transaction}))
      set_for_brokers(next(), "transaction.partition.verification.enable", "true");
    if (is({excuses::late_transaction_request})) {
      auto& remedy = next(
          Phrase("Brokers and producers need Kafka 4, and the feature transaction.version=2."));
      if (kafka_version_of(document_) < "4.0") cluster_.set_key(remedy, "version", "\"4.3\"");
      if (cluster_.key("quorum") == "zookeeper") cluster_.set_key(remedy, "quorum", "\"kraft\"");
      cluster_.set_key(remedy, "transaction_version", "2");
    }
    if (is({excuses::retention, causes::expired_record})) keep_longer();
    if (is({causes::expired_tombstone}))
      set_for_topics(next(), "delete.retention.ms", "log.cleaner.delete.retention.ms", "86400000",
                     "86400000");
    if (is({causes::old_timestamps}))
      set_for_topics(next(Phrase("Or let the producer send timestamps in milliseconds.")),
                     "message.timestamp.type", "log.message.timestamp.type", "LogAppendTime",
                     "CreateTime");
    if (is({excuses::zone_loss})) use_three_zones();
    if (is({causes::too_few_in_sync})) add_spare_replica();
    if (is({causes::large_record}))
      set_for_topics(next(), "max.message.bytes", "message.max.bytes", "1048588", "1048588");
    if (is({excuses::slow_poll, excuses::slow_transaction, excuses::short_poll_interval}))
      poll_fewer_records();
    if (is({excuses::long_timeout})) rejoin_sooner();
    if (is({excuses::begins_at_latest, excuses::begins_by_duration, excuses::no_offset_reset})) {
      for (const auto& each : clients("consumer")) {
        if (!each.value("auto.offset.reset").empty() ||
            each.levels[0].section.path.starts_with("service"))
          each.set(next(Phrase("A new group then reads all that the topic retains.")),
                   "auto.offset.reset", "earliest");
      }
    }
    if (is({causes::early_commit, causes::auto_commit})) commit_after_processing();
    if (symptom_.stage == report::PipelineStage::stream && is({causes::at_least_once_commits}))
      process_exactly_once();
    return std::move(remedies_);
  }

  std::vector<Remedy> exactly_once() && {
    process_exactly_once();
    return std::move(remedies_);
  }

 private:
  bool is(std::initializer_list<CauseEntry> entries) const { return has_cause(symptom_, entries); }
  Remedy& next(const Phrase& note = "") { return remedies_.emplace_back(Remedy{{}, note}); }
  Remedy& next_with_code_change(const Phrase& note) {
    return remedies_.emplace_back(Remedy{.changes = {}, .note = note, .needs_code_change = true});
  }

  std::vector<Client> clients(const std::string& role) const {
    const bool produces = role == "producer";
    std::vector<Client> found;
    const auto is_concerned = [this](const LinkEnd& end) {
      return concerns(symptom_, "topic", end.store.name);
    };
    for (const auto& link : pipeline_.links) {
      // Connectors and applications also use topics and groups that no file names.
      const bool is_workload =
          link.kind == Link::Kind::producer || link.kind == Link::Kind::consumer;
      for (const auto& client : produces ? link.producers : link.consumers) {
        if (is_workload && !(produces ? std::ranges::any_of(link.writes, is_concerned)
                                      : concerns(symptom_, "group", client.group)))
          continue;
        auto& levels = found.emplace_back().levels;
        for (const auto& level : client.levels)
          levels.push_back({section_at(document_, level), level.name});
      }
    }
    return found;
  }

  static void require_all_acks(Remedy& remedy, const Client& producer) {
    if (producer.value("acks") == "0" || producer.value("acks") == "1")
      producer.set(remedy, "acks", "all");
    remedy.limit = "acks=all waits only for the in-sync replicas, which may be the leader alone.";
  }

  void enable_idempotence() {
    for (const auto& producer : clients("producer")) {
      auto& remedy = next();
      producer.set(remedy, "enable.idempotence", "true");
      if (producer.library().has_idempotence) allow_idempotence(remedy, producer);
    }
  }

  static void allow_idempotence(Remedy& remedy, const Client& producer) {
    require_all_acks(remedy, producer);
    const std::string in_flight = "max.in.flight.requests.per.connection";
    if (producer.library().name == "sarama")
      producer.set(remedy, in_flight, "1");
    else if (producer.level_of(in_flight).section.number(
                 producer.level_of(in_flight).prefix + in_flight, 5) > 5)
      producer.set(remedy, in_flight, "5");
    if (producer.value("retries") == "0") producer.set(remedy, "retries", "2147483647");
  }

  void process_exactly_once() {
    for (const auto& streams : sections(document_, "streams")) {
      if (!concerns(symptom_, "group", streams.key("name"))) continue;
      auto& remedy = next(Phrase(
          "Consumers of its output need isolation.level=read_committed. Calls to other systems can "
          "still repeat."));
      streams.set(remedy, "processing.guarantee", "exactly_once_v2");
      if (remedy.changes.empty()) continue;
      // It must be well below transaction.timeout.ms, which is then 10 s.
      if (streams.number("commit.interval.ms", 0) > 5000)
        streams.set(remedy, "commit.interval.ms", "100");
      allow_idempotence(remedy, {{{streams}, {streams, "producer."}}});
      const auto brokers = whole_number_value(cluster_.key("brokers", "3")).value_or(3);
      if (cluster_.number("transaction.state.log.replication.factor", 3) <= brokers) continue;
      set_for_brokers(remedy, "transaction.state.log.replication.factor", std::to_string(brokers));
      set_for_brokers(remedy, "transaction.state.log.min.isr", "1");
    }
  }

  void commit_after_processing() {
    for (const auto& consumer : clients("consumer")) {
      const auto& own = consumer.levels.back().section;
      const auto library = consumer.library();
      const bool commits_received =
          library.auto_commit == config::ClientLibrary::AutoCommit::received;
      const bool is_in_background = own.key("in_background") == "true";
      if (is_in_background || (own.key("fails_every", "0") != "0" && !commits_received)) {
        auto& remedy = next_with_code_change(Phrase(
            "This needs a change of your code: finish processing a poll's records, then call "
            "commitSync()."));
        consumer.set(remedy, "enable.auto.commit", "false");
        own.set_key(remedy, "commits_after_each_poll", "true");
        if (is_in_background) own.set_key(remedy, "in_background", "false");
      } else if (commits_received) {
        consumer.set(
            next_with_code_change(
                library.name == "kafka-go"
                    ? Phrase("Change your code: replace ReadMessage with FetchMessage, and call "
                             "CommitMessages after processing.")
                    : Phrase("This needs a change of your code: commit each record after "
                             "processing it.")),
            "enable.auto.commit", "false");
      } else if (own.key("type") != "consume" && consumer.value("enable.auto.commit") == "true") {
        consumer.set(next(), "enable.auto.commit", "false");
      }
    }
  }

  void set_for_brokers(Remedy& remedy, const std::string& name, const std::string& wanted) const {
    cluster_.set(remedy, name, wanted);
    for (const auto& broker : sections(document_, "broker")) {
      if (broker.has(name)) broker.set(remedy, name, wanted);
    }
  }

  /// Calls `visit` for each topic.creation.GROUP.`name` of a source connector.
  template <class Visit>
  void visit_topic_creation(const std::string& name, Visit visit) const {
    for (const auto& connector : sections(document_, "connector")) {
      for (const auto& setting : connector.settings.all) {
        if (setting.name.starts_with("topic.creation.") && setting.name.ends_with("." + name))
          visit(connector, setting.name);
      }
    }
  }

  /// True if it changes the brokers' default. `usual` is the value if nobody sets it.
  bool set_for_topics(Remedy& remedy, const std::string& name, std::string broker_name,
                      const std::string& wanted, const std::string& usual) const {
    if (broker_name.empty()) broker_name = name;
    const auto is_weaker = [&](const std::string& value) {
      return name == "min.insync.replicas" ? value == "1" : value != wanted;
    };
    for (const auto& topic : sections(document_, "topic")) {
      if (concerns(symptom_, "topic", topic.key("name")) && is_weaker(topic.value(name, wanted)))
        topic.set(remedy, name, wanted);
    }
    if (symptom_.kind != report::HarmKind::internal_loss) {
      visit_topic_creation(name, [&](const Section& connector, const std::string& key) {
        if (is_weaker(connector.value(key))) connector.set(remedy, key, wanted);
      });
    }
    // If the overrides are not enough, the search asks again.
    if (!remedy.changes.empty() || !is_weaker(cluster_.value(broker_name, usual))) return false;
    set_for_brokers(remedy, broker_name, wanted);
    return true;
  }

  void add_brokers(Remedy& remedy) const {
    if (whole_number_value(cluster_.key("brokers", "3")) >= 3) return;
    cluster_.set_key(remedy, "brokers", "3");
    remedy.note += Phrase(" Your cluster needs three brokers for this.");
  }

  void note_replication(Remedy& remedy, std::size_t earlier_changes) const {
    if (remedy.changes.size() == earlier_changes) return;
    remedy.note = Phrase("Topics that exist keep their replicas: reassign their partitions.");
    remedy.limit = "Replicas do not protect against a power loss of all brokers at once.";
    add_brokers(remedy);
  }

  /// Gives three replicas to the topics that have fewer than `enough`.
  void replicate_data(Remedy& remedy, int enough, bool of_all_topics = false) const {
    const auto known = remedy.changes.size();
    auto undeclared = scoped_names(symptom_, "topic");
    bool uses_default =
        undeclared.empty() || (of_all_topics && document_.find("connector") != nullptr);
    for (const auto& topic : sections(document_, "topic")) {
      if (!of_all_topics && !concerns(symptom_, "topic", topic.key("name"))) continue;
      std::erase(undeclared, topic.key("name"));
      const auto replicas = whole_number_value(topic.key("replicas"));
      uses_default = uses_default || !replicas;
      if (replicas && *replicas < enough) topic.set_key(remedy, "replicas", "3");
    }
    visit_topic_creation(
        "replication.factor", [&](const Section& connector, const std::string& key) {
          if (const auto factor = connector.number(key, -1); factor > 0 && factor < enough)
            connector.set(remedy, key, "3");
        });
    if ((uses_default || !undeclared.empty()) &&
        cluster_.number("default.replication.factor", 1) < enough)
      set_for_brokers(remedy, "default.replication.factor", "3");
    note_replication(remedy, known);
  }

  bool uses_transactions() const {
    const auto text = canonical_text(document_);
    return std::ranges::any_of(
        std::array{"transactional.id", "exactly_once", "exactly.once"},
        [&text](const char* name) { return text.find(name) != std::string::npos; });
  }

  // With as many replicas as min.insync.replicas, writes stop while any one of them is down.
  void use_three_zones() {
    const bool has_racks = !cluster_.key("racks").empty();
    if (document_.find("zone") != nullptr || (!has_racks && cluster_.key("zones").empty())) return;
    auto& remedy =
        next(Phrase("Reassign the existing partitions, so that each zone has one replica."));
    cluster_.set_key(remedy, has_racks ? "racks" : "zones", "3");
    if (cluster_.key("rack_aware") == "false") cluster_.set_key(remedy, "rack_aware", "true");
    replicate_data(remedy, 3);
    remedy.limit = "Writes still stop while two zones are down.";
  }

  void add_spare_replica() {
    auto& remedy = next();
    replicate_data(remedy, 3);
    replicate_internal_topics(remedy, 3);
    remedy.limit = "Writes still stop while two brokers are down.";
  }

  void poll_fewer_records() {
    for (const auto& consumer : clients("consumer")) {
      const auto now = whole_number_value(consumer.value("max.poll.records")).value_or(500);
      if (now <= 1) continue;
      auto& remedy = next();
      consumer.set(remedy, "max.poll.records", now > 10 ? "10" : "1");
      remedy.limit = "Slower processing exceeds the timeout again.";
    }
  }

  void replicate_internal_topics(Remedy& remedy, int enough) const {
    const auto known = remedy.changes.size();
    if (cluster_.number("offsets.topic.replication.factor", 3) < enough)
      set_for_brokers(remedy, "offsets.topic.replication.factor", "3");
    if (cluster_.number("transaction.state.log.replication.factor", 3) < enough &&
        uses_transactions()) {
      set_for_brokers(remedy, "transaction.state.log.replication.factor", "3");
      set_for_brokers(remedy, "transaction.state.log.min.isr", "2");
    }
    for (const auto& worker : sections(document_, "connect")) {
      for (const auto* topic : {"config", "offset", "status"}) {
        const auto name = format("{}.storage.replication.factor", topic);
        auto factor = worker.number(name, 3);
        if (factor < 0) factor = cluster_.number("default.replication.factor", 1);
        if (factor < enough) worker.set(remedy, name, "3");
      }
    }
    note_replication(remedy, known);
    if (is({excuses::no_offsets_topic, causes::single_offsets_replica})) add_brokers(remedy);
  }

  // A topic with one replica would refuse every write.
  void require_two_replicas() {
    auto& remedy = next();
    const bool is_for_all = set_for_topics(remedy, "min.insync.replicas", "", "2", "1");
    if (remedy.changes.empty()) return;
    replicate_data(remedy, 2, is_for_all);
    if (is_for_all) replicate_internal_topics(remedy, 2);
    remedy.limit =
        "It does not cover a power loss of the last in-sync replica within 35 s of its followers' "
        "crash; that needs flush.messages=1.";
  }

  void survive_power_loss() {
    replicate_data(next(), 3);
    auto& remedy = next(Phrase(
        "An fsync for every write costs much throughput, which is not simulated. Most clusters "
        "rely on racks with independent power instead."));
    remedy.is_last_resort = true;
    set_for_topics(remedy, "flush.messages", "log.flush.interval.messages", "1", "");
  }

  // A JoinGroup to a coordinator that has lost power waits for max.poll.interval.ms.
  void rejoin_sooner() {
    auto& remedy = next(Phrase("Processing one poll's records must then take less than 30 s."));
    remedy.is_last_resort = true;
    for (const auto& consumer : clients("consumer")) {
      if (whole_number_value(consumer.value("max.poll.interval.ms")).value_or(300000) > 30000)
        consumer.set(remedy, "max.poll.interval.ms", "30000");
    }
  }

  void keep_longer() {
    const Phrase note = Phrase("The brokers need the disk space for it.");
    set_for_topics(next(note), "retention.bytes", "log.retention.bytes", "-1", "-1");
    set_for_topics(next(note), "retention.ms", "log.retention.ms", "604800000", "");
  }

  const Value& document_;
  const Pipeline& pipeline_;
  const Symptom& symptom_;
  Section cluster_;
  std::vector<Remedy> remedies_;
};

}  // namespace

std::vector<Remedy> of_kafka(const Value& document, const Pipeline& pipeline,
                             const Symptom& symptom) {
  if (document.find("cluster") == nullptr) return {};
  return KafkaRemedies(document, pipeline, symptom).all();
}

std::vector<Remedy> exactly_once_streams(const Value& document, const Pipeline& pipeline,
                                         const Symptom& symptom) {
  return KafkaRemedies(document, pipeline, symptom).exactly_once();
}

}  // namespace logquake::scenario::remedies
