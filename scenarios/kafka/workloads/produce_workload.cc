#include "scenarios/kafka/workloads/produce_workload.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "models/connect/registry/schema_registry.h"
#include "scenarios/common/client_inbox.h"
#include "scenarios/common/rhythm.h"
#include "scenarios/kafka/workloads/avro_values.h"
#include "scenarios/kafka/workloads/transaction_loop.h"
#include "sim/base/format.h"
#include "sim/base/hot.h"
#include "sim/base/phrase.h"
#include "sim/base/text.h"
#include "sim/schedule/sync.h"

namespace logquake::scenario {

namespace {

struct RegisteredSchema {
  connect::AvroSchema type;  // null without Avro
  std::int32_t id = 0;
};

/// Blocks until the registry has accepted the workload's schema, or the workload is stopped.
RegisteredSchema register_schema(sim::Node& node, const ProduceWorkload& workload,
                                 Progress& progress) {
  while (!workload.avro_schema.empty() && !progress.is_stopped) {
    const auto id =
        connect::registry_access(node).add(workload.topic + "-value", workload.avro_schema);
    if (id)
      return {connect::parse_avro_schema(connect::json_or_null(workload.avro_schema)).value(), *id};
    progress.trouble = Phrase("cannot register its Avro schema: {}", id.error().message);
    rest(node, progress, 1s);
  }
  return {};
}

std::vector<kafka::RecordHeader> headers_of(const ProduceWorkload& workload, std::int64_t round) {
  std::vector<kafka::RecordHeader> headers;
  for (const auto& [name, value] : workload.headers)
    headers.push_back({name, to_bytes(statement_of(value, round))});
  return headers;
}

/// One round's records as the scenario spells them. A value that fits its schema only in the first
/// round counts as a failed send.
std::vector<kafka::ProducerRecord> records_of(const ProduceWorkload& workload, std::int64_t round,
                                              const RegisteredSchema& schema, Progress& progress) {
  std::vector<kafka::ProducerRecord> records;
  for (const auto& value : workload.values) {
    kafka::ProducerRecord record{.topic = workload.topic,
                                 .key = to_bytes(statement_of(workload.key, round)),
                                 .headers = headers_of(workload, round)};
    if (value != "null") record.value = to_bytes(statement_of(value, round));
    if (record.value && schema.type) {
      auto encoded = avro_value(statement_of(value, round), *schema.type, schema.id);
      if (!encoded) {
        progress.trouble = encoded.error().message;
        ++progress.failed;
        continue;
      }
      record.value = *std::move(encoded);
    }
    records.push_back(std::move(record));
  }
  return records;
}

// "key-7", padded with dots to `least` bytes.
LOGQUAKE_HOT Bytes numbered_bytes(std::string_view prefix, std::int64_t number,
                                  std::int64_t least) {
  std::array<char, 20> digits{};
  auto* end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
  Bytes bytes(static_cast<std::size_t>(
      std::max<std::int64_t>(least, std::ssize(prefix) + (end - digits.data()))));
  auto* text = reinterpret_cast<char*>(bytes.data());
  std::fill(std::copy(digits.data(), end, std::copy(prefix.begin(), prefix.end(), text)),
            text + bytes.size(), '.');
  return bytes;
}

/// One life of the application.
class ProducingClient {
 public:
  ProducingClient(sim::Node& node, const ProduceWorkload& workload,
                  std::shared_ptr<Progress> progress, std::int64_t life)
      : node_(node),
        workload_(workload),
        progress_(std::move(progress)),
        prefix_(format("{}/{}/", node.name(), life)),
        clients_(workload_clients(node, workload.real)),
        producer_(clients_->producer(workload.config)),
        turns_(node, *progress_, {workload.after, workload.every, workload.count}),
        transactions_(node, workload.config, *progress_) {}

  ProducingClient(const ProducingClient&) = delete;
  ProducingClient& operator=(const ProducingClient&) = delete;
  ~ProducingClient() { progress_->exit = nullptr; }

  void run() {
    progress_->exit = [this](Duration flush) { exit(flush); };
    turns_.begin();
    schema_ = register_schema(node_, workload_, *progress_);
    if (!progress_->is_stopped) transactions_.init(*producer_);
    created_ = node_.now();
    // An open transaction would time out while the client waits for the next step.
    const std::function<void()> commit = [this] { end_own_transaction(true); };
    for (; turns_.next(commit); turns_.end_round()) {
      while (is_exiting_) node_.sleep_for(1h);
      if (turns_.task() && turns_.task()->step.verb != "produce") {
        transaction_step(*turns_.task());
      } else if (turns_.task()) {
        send_step(turns_.task());
      } else {
        send_own_round();
        // A flush would also end linger.ms.
        if (workload_.awaits_sends) sends_->ended.wait_until([this] { return sends_->open == 0; });
      }
    }
    transactions_.end(*producer_, !is_in_test_transaction_);
    producer_->flush();
    progress_->is_finished = true;
    for (;;) node_.sleep_for(1h);
  }

 private:
  struct OpenSends {
    OpenSends(sim::Node& node, std::shared_ptr<Progress> own)
        : progress(std::move(own)), ended(node, "the results of all sends") {}
    std::shared_ptr<Progress> progress;
    sim::Signal ended;
    std::int64_t open = 0;
  };

  static void count(Progress& progress, const kafka::Outcome<kafka::RecordMetadata>& outcome) {
    if (!outcome) progress.trouble = to_string(outcome.error());
    ++(outcome ? progress.done_so_far : progress.failed);
  }

  void exit(Duration flush) {
    is_exiting_ = true;
    if (flush > Duration::zero()) {
      node_.spawn("flush", [this] {
        producer_->flush();
        node_.exit("the application has flushed its producer");
      });
    }
    node_.spawn("exit", [this, flush] {
      node_.sleep_for(flush);
      node_.exit(flush > Duration::zero() ? "the application's flush has timed out"
                                          : "the application ends without a flush");
    });
  }

  void send_own_round() {
    const auto earlier = number_++;
    if (earlier % workload_.per_transaction == 0) {
      const auto ended = earlier / workload_.per_transaction;
      end_own_transaction(workload_.abort_every == 0 || ended % workload_.abort_every != 0);
    }
    if (workload_.burst > 0 && earlier > 0 && earlier % workload_.burst == 0)
      rest(node_, *progress_, workload_.pause);
    if (workload_.life > Duration::zero() && !is_in_test_transaction_ &&
        node_.now() - created_ >= workload_.life) {
      producer_->close();
      producer_ = clients_->producer(workload_.config);
      transactions_.init(*producer_);
      created_ = node_.now();
    }
    transactions_.begin(*producer_);
    node_.set_cause({});  // a record comes from none that was sent before
    if (workload_.values.empty()) return send(generated_record());
    for (auto& record : records_of(workload_, number_, schema_, *progress_))
      send(std::move(record));
  }

  void send(kafka::ProducerRecord record) {
    ++sends_->open;
    producer_->send(std::move(record), [sends = sends_](const auto& outcome) {
      count(*sends->progress, outcome);
      if (--sends->open == 0) sends->ended.notify_all();
    });
  }

  kafka::ProducerRecord generated_record() const {
    kafka::ProducerRecord record{.topic = workload_.topic,
                                 .value = numbered_bytes(prefix_, number_, workload_.value_bytes)};
    if (!workload_.headers.empty()) record.headers = headers_of(workload_, number_);
    if (workload_.keys > 0)
      record.key = numbered_bytes("key-", (number_ - 1) % workload_.keys + 1, 0);
    return record;
  }

  /// The step's key and value take the place of the workload's.
  std::vector<kafka::ProducerRecord> records_of_step(const ClientCall& step) const {
    auto own = workload_;
    if (step.text) own.values = {*step.text};
    auto records = own.values.empty() ? std::vector{generated_record()}
                                      : records_of(own, number_, schema_, *progress_);
    const auto key = step.options.find("key");
    for (auto& record : records) {
      if (key != step.options.end()) {
        record.key = to_bytes(statement_of(key->second, number_));
      } else if (workload_.values.empty()) {
        record.key = generated_record().key;
      }
    }
    return records;
  }

  void end_own_transaction(bool commits) {
    if (!is_in_test_transaction_) transactions_.end(*producer_, commits);
  }

  void transaction_step(ClientTask& task) {
    const auto& verb = task.step.verb;
    if (is_in_test_transaction_ == (verb == "begin-transaction"))
      return task.note_error(is_in_test_transaction_ ? "a transaction is already open"
                                                     : "no transaction is open");
    if (verb == "begin-transaction") {
      end_own_transaction(true);
      transactions_.begin(*producer_);
      is_in_test_transaction_ = true;
    } else if (verb == "send-offsets") {
      for (const auto& member : task.positions) {
        if (member.offsets.empty()) continue;
        const auto sent =
            producer_->model()->send_offsets_to_transaction(member.offsets, member.membership);
        if (!sent) task.note_error(to_string(sent.error()));
      }
    } else {
      is_in_test_transaction_ = false;
      const bool commits = verb == "commit-transaction";
      if (transactions_.end(*producer_, commits) != commits)
        task.note_error("the transaction was aborted: " + progress_->trouble);
    }
  }

  /// With a transactional.id, the records of one step are one transaction, unless a step began one.
  void send_step(const std::shared_ptr<ClientTask>& task) {
    const auto count = task->step.options.find("count");
    auto rounds = count == task->step.options.end() ? 1 : *parse_number<int>(count->second);
    end_own_transaction(true);
    transactions_.begin(*producer_);
    for (; rounds > 0; --rounds) {
      ++number_;
      node_.set_cause({});
      auto records = records_of_step(task->step);
      if (records.empty()) task->note_error(progress_->trouble);  // it does not fit its schema
      for (auto& record : records) send_for(task, std::move(record));
    }
    if (transactions_.is_used() && !is_in_test_transaction_ &&
        !transactions_.end(*producer_, true)) {
      task->note_error("the transaction was aborted: " + progress_->trouble);
      task->result.records.clear();
    }
  }

  void send_for(const std::shared_ptr<ClientTask>& task, kafka::ProducerRecord record) {
    task->add_part();
    const ClientRecord sent{.key = optional_text(record.key), .value = optional_text(record.value)};
    producer_->send(std::move(record), [task, sent, progress = progress_](const auto& outcome) {
      count(*progress, outcome);
      if (outcome) {
        task->result.records.push_back(
            {to_string(outcome->partition), outcome->offset.value(), sent.key, sent.value});
      } else {
        task->note_error(progress->trouble);
      }
      task->end_part();
    });
  }

  sim::Node& node_;
  const ProduceWorkload& workload_;
  std::shared_ptr<Progress> progress_;
  std::shared_ptr<OpenSends> sends_ = std::make_shared<OpenSends>(node_, progress_);
  std::string prefix_;  // of generated values
  std::unique_ptr<WorkloadClients> clients_;
  std::shared_ptr<WorkloadProducer> producer_;
  ClientTurns turns_;
  TransactionLoop transactions_;
  RegisteredSchema schema_;
  Instant created_{};        // the producer
  std::int64_t number_ = 0;  // of the current round
  bool is_exiting_ = false;
  bool is_in_test_transaction_ = false;  // `begin-transaction` began it, and only a step commits it
};

}  // namespace

sim::Program produce_client(ProduceWorkload workload, std::shared_ptr<Progress> progress) {
  return [workload = std::move(workload), progress = std::move(progress),
          lives = std::make_shared<std::int64_t>(0)](sim::Node& node) {
    // Values stay unique over crashes of the application.
    ProducingClient(node, workload, progress, ++*lives).run();
  };
}

}  // namespace logquake::scenario
