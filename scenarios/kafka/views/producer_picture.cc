#include <algorithm>
#include <deque>
#include <map>
#include <ranges>
#include <utility>

#include "models/client/facts.h"
#include "models/client/transaction_facts.h"
#include "scenarios/kafka/views/cluster_picture.h"

namespace logquake::scenario {
namespace {

namespace client = kafka::client;
using picture::Tone;

class ProducerPicture final : public PictureSource {
 public:
  explicit ProducerPicture(const std::set<std::string>& internal_topics)
      : internal_topics_(internal_topics) {}

  void on_event(const sim::TraceEvent& event) override {
    if (const auto* sent = event.as<client::RecordSent>()) {
      if (auto* producer = producer_of(event, sent->partition))
        producer->waiting[{sent->session, sent->send}] = {++producer->sends, sent->partition,
                                                          event.at};
    } else if (const auto* done = event.as<client::RecordAcknowledged>()) {
      auto* producer = producer_of(event, done->partition);
      if (producer == nullptr) return;
      ++producer->acknowledged;
      producer->error = {};
      producer->finish({done->session, done->send}, done->acks == 0 ? End::sent : End::acknowledged,
                       event.at);
    } else if (const auto* failed = event.as<client::RecordFailed>()) {
      auto* producer = producer_of(event, failed->partition);
      if (producer == nullptr) return;
      ++producer->failed;
      producer->last_failure = failed->error;
      producer->finish({failed->session, failed->send}, End::failed, event.at);
    } else if (const auto* batch = event.as<client::BatchRetried>()) {
      if (auto* producer = producer_of(event, batch->partition)) producer->retry(*batch);
    } else if (const auto* ended = event.as<client::TransactionEnded>()) {
      if (const auto producer = producers_.find(event.node_name); producer != producers_.end())
        producer->second.add({0, ended->commits ? End::committed : End::aborted, event.at});
    } else if (const auto lost = producers_.find(machine_lost(event)); lost != producers_.end()) {
      auto& producer = lost->second;
      while (!producer.waiting.empty())
        producer.finish(producer.waiting.begin()->first, End::abandoned, event.at);
      producer.error = {};
    }
  }

  void draw(picture::Picture& picture) override {
    for (const auto& [node, producer] : producers_) {
      if (!picture.nodes.contains(node)) continue;
      picture.cards["producer " + node] = card_of(node, producer);
      picture.outline += format("{} {}", producer.error.has_value(), producer.failed > 0);
    }
  }

 private:
  static constexpr std::size_t most_shown = 5;  // of the finished sends, and of the waiting ones
  enum class End : std::uint8_t { acknowledged, sent, failed, abandoned, committed, aborted };
  using SendKey = std::pair<std::int64_t, std::int64_t>;  // session and send
  struct Waiting {
    std::int64_t number = 0;
    kafka::TopicPartition partition{};
    Instant at{};
    bool is_retried = false;
  };
  struct Finished {
    std::int64_t number = 0;  // It is zero for the end of a transaction.
    End end{};
    Instant at{};
  };
  struct Producer {
    void add(const Finished& one) {
      finished.push_back(one);
      if (finished.size() > 2 * most_shown) finished.pop_front();
    }
    /// A send that failed before it had a partition was never waiting.
    void finish(SendKey key, End end, Instant now) {
      const auto send = waiting.extract(key);
      add({send ? send.mapped().number : ++sends, end, now});
    }
    /// A partition's batches are retried in the order of their sends.
    void retry(const client::BatchRetried& batch) {
      error = batch.error;
      auto left = batch.records;
      for (auto send = waiting.begin(); send != waiting.end() && left > 0; ++send) {
        if (send->second.partition != batch.partition) continue;
        --left;
        if (!std::exchange(send->second.is_retried, true)) ++retried;
      }
    }

    std::map<SendKey, Waiting> waiting;
    std::deque<Finished> finished;
    std::int64_t sends = 0;
    std::int64_t acknowledged = 0;
    std::int64_t retried = 0;
    std::int64_t failed = 0;
    std::optional<kafka::ErrorCode> error;  // of the last retry, until a send succeeds
    std::optional<kafka::ErrorCode> last_failure;
  };

  Producer* producer_of(const sim::TraceEvent& event, const kafka::TopicPartition& partition) {
    if (internal_topics_.contains(partition.topic)) return nullptr;
    const auto known = producers_.find(event.node_name);
    return known != producers_.end() ? &known->second : &producers_[std::string(event.node_name)];
  }

  static picture::Item item_of(const Finished& send) {
    const std::array<std::pair<Phrase, Tone>, 6> looks{{{Phrase("acknowledged"), Tone::good},
                                                        {Phrase("sent"), Tone::plain},
                                                        {Phrase("failed"), Tone::wrong},
                                                        {Phrase("abandoned"), Tone::warning},
                                                        {Phrase("committed"), Tone::good},
                                                        {Phrase("aborted"), Tone::warning}}};
    const auto& [flag, tone] = looks.at(static_cast<std::size_t>(send.end));
    const auto text = send.number == 0 ? Phrase("transaction") : Phrase(format("#{}", send.number));
    return {{}, text, flag, tone, {}, send.at};
  }

  static picture::Card card_of(const std::string& node, const Producer& producer) {
    picture::Card card{
        .subject = picture::Subject::replication, .row = node, .kind = "sends", .node = node};
    card.note = Phrase("{} succeeded, {} waiting, {} retried, {} failed", producer.acknowledged,
                       producer.waiting.size(), producer.retried, producer.failed);
    if (producer.last_failure)
      card.note += Phrase(" with {}", std::string(name_of(*producer.last_failure)));
    if (producer.error && !producer.waiting.empty())
      card.error = Phrase("retries after {}", std::string(name_of(*producer.error)));
    const auto waiting = std::min(producer.waiting.size(), most_shown);
    const auto finished = std::min(producer.finished.size(), 2 * most_shown - waiting);
    for (auto at = producer.finished.size() - finished; at < producer.finished.size(); ++at)
      card.items.push_back(item_of(producer.finished[at]));
    for (const auto& [key, send] : producer.waiting | std::views::take(most_shown))
      card.items.push_back({{},
                            format("#{}", send.number),
                            send.is_retried ? Phrase("retried") : Phrase("waiting"),
                            send.is_retried ? Tone::warning : Tone::waiting,
                            {},
                            send.at});
    return card;
  }

  const std::set<std::string>& internal_topics_;
  std::map<std::string, Producer, std::less<>> producers_;
};

}  // namespace

std::unique_ptr<PictureSource> producer_picture(const std::set<std::string>& internal_topics) {
  return std::make_unique<ProducerPicture>(internal_topics);
}

}  // namespace logquake::scenario
