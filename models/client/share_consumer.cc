#include "models/client/share_consumer.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <utility>

#include "models/client/member_facts.h"
#include "models/client/share_membership.h"
#include "models/protocol/acknowledgements.h"
#include "models/protocol/acquired_batches.h"
#include "models/protocol/milliseconds.h"

namespace logquake::kafka {

class ShareConsumerCore : public std::enable_shared_from_this<ShareConsumerCore> {
 public:
  ShareConsumerCore(sim::Node& node, const ShareConsumerConfig& config,
                    std::vector<std::string> topics)
      : node_(node),
        share_(config),
        cluster_(node, config_.client),
        changed_(node, "records or brokers"),
        member_(cluster_, config_, topics, changed_) {
    for (const auto& topic : topics) cluster_.want(topic);
    cluster_.allow_auto_create(config_.allow_auto_create_topics);
  }

  void start() {
    spawn("metadata", [this] { keep_metadata(); });
    spawn("group", [this] { member_.run(); });
  }

  Outcome<std::vector<ShareRecord>> poll(Duration timeout) {
    member_.on_poll();
    if (share_.is_explicit && !polled_.empty())
      return Error{ErrorCode::invalid_request,
                   "All records must be acknowledged in explicit acknowledgement mode."};
    wants_records_ = buffered_.empty();
    send_acknowledgements();
    for (const auto deadline = node_.now() + timeout;
         buffered_.empty() && !member_.fatal() && node_.now() < deadline;)
      changed_.wait(deadline - node_.now());
    if (member_.fatal()) return *member_.fatal();
    std::vector<ShareRecord> records;
    for (auto& [origin, record] : std::exchange(buffered_, {})) {
      // A record whose lock has expired in the buffer can be there twice.
      if (polled_.insert_or_assign({record.partition, record.offset}, origin).second)
        records.push_back(std::move(record));
    }
    return records;
  }

  void acknowledge(const ShareRecord& record, AcknowledgeType type) {
    if (const auto held = polled_.extract({record.partition, record.offset}))
      held.mapped().link->noted[held.mapped().id][record.offset] = type;
  }

  Outcome<> commit_sync() {
    failure_ = {};
    send_acknowledgements();
    if (!await_links([](const Link& link) { return link.due.empty() && !link.is_acknowledging; }))
      return Error{ErrorCode::request_timed_out};
    return failure_;
  }

  void close() {
    polled_.clear();
    is_closing_ = true;
    send_acknowledgements();
    await_links([](const Link& link) { return link.has_ended; });
    member_.stop();
    member_.leave();
  }

  void stop() {
    is_stopped_ = true;
    member_.stop();
    cluster_.wake();
    changed_.notify_all();
  }

 private:
  using Acknowledgements = std::map<TopicIdPartition, std::map<std::int64_t, AcknowledgeType>>;
  /// The share session with one broker.
  struct Link {
    BrokerId broker;
    std::int32_t epoch = initial_share_epoch;
    TopicIdPartitions session{};
    Acknowledgements noted{};  // by the application, since its last poll or commit
    Acknowledgements due{};
    Instant last_fetch{};
    bool is_acknowledging = false;
    bool has_ended = false;
  };
  struct Origin {
    Link* link;
    TopicIdPartition id;
  };

  void spawn(const std::string& task, std::function<void()> body) {
    node_.spawn(format("share-consumer/{}/{}", config_.client.client_id, task),
                [self = shared_from_this(), body = std::move(body)] { body(); });
  }

  void send_acknowledgements() {
    if (!share_.is_explicit) {
      for (const auto& [record, origin] : std::exchange(polled_, {}))
        origin.link->noted[origin.id][record.second] = AcknowledgeType::accept;
    }
    for (auto& [broker, link] : links_) {
      for (auto& [id, types] : std::exchange(link.noted, {})) link.due[id].merge(types);
    }
    changed_.notify_all();
  }

  bool await_links(bool (*is_done)(const Link&)) {
    const auto deadline = node_.now() + config_.client.default_api_timeout;
    while (!std::ranges::all_of(links_,
                                [is_done](const auto& each) { return is_done(each.second); })) {
      if (node_.now() >= deadline) return false;
      changed_.wait(deadline - node_.now());
    }
    return true;
  }

  TopicPartition name_of(const TopicIdPartition& id) const {
    return {cluster_.metadata().topic_name(id.topic).value_or(""), id.partition};
  }

  /// With no_broker it returns the assigned partitions that have no known leader.
  TopicIdPartitions led_by(BrokerId broker) const {
    auto led = member_.assigned();
    std::erase_if(led, [&](const auto& id) {
      const auto leader = cluster_.metadata().leader(name_of(id));
      return (leader ? leader->leader_id : no_broker) != broker;
    });
    return led;
  }

  void keep_metadata() {
    while (!is_stopped_) {
      if (!cluster_.wants_refresh() && led_by(no_broker).empty()) {
        cluster_.wait_for_request(config_.client.metadata_max_age);
        continue;
      }
      (void)cluster_.refresh();
      for (const auto broker : cluster_.metadata().brokers()) {
        if (const auto [link, is_new] = links_.try_emplace(broker, Link{broker}); is_new)
          spawn(format("broker-{}", broker), [this, link] { serve(link->second); });
      }
      changed_.notify_all();
      cluster_.pause_after_refresh();
    }
  }

  /// With an exact limit the brokers take turns.
  bool has_turn(const Link& link) const {
    return !share_.limits_records ||
           (fetches_ == 0 && std::ranges::none_of(links_, [&](const auto& other) {
              return other.second.last_fetch < link.last_fetch && !led_by(other.first).empty();
            }));
  }

  void serve(Link& link) {
    while (!is_stopped_ && !is_closing_) {
      if (link.epoch == initial_share_epoch)
        report(std::exchange(link.due, {}),
               ShareAcknowledgeResponse{.error_code = ErrorCode::share_session_not_found});
      if (const auto led = led_by(link.broker); wants_records_ && !led.empty() && has_turn(link)) {
        fetch(link, led);
      } else if (!link.due.empty()) {
        exchange(link, ShareAcknowledgeRequest{.share_session_epoch = link.epoch}, {});
      } else {
        changed_.wait();
        continue;
      }
      changed_.notify_all();
    }
    if (!is_stopped_ && link.epoch != initial_share_epoch)
      exchange(link, ShareAcknowledgeRequest{.share_session_epoch = final_share_epoch}, {});
    link.has_ended = true;
    changed_.notify_all();
  }

  static std::vector<ShareRequestTopic> request_topics(const Acknowledgements& partitions) {
    std::vector<ShareRequestTopic> topics;
    for (const auto& [id, types] : partitions) {
      if (topics.empty() || topics.back().topic_id != id.topic) topics.push_back({id.topic});
      auto& batches = topics.back().partitions.emplace_back(id.partition).acknowledgement_batches;
      for (const auto& [offset, type] : types) {
        if (batches.empty() || batches.back().last_offset + 1 != offset)
          batches.push_back({offset});
        batches.back().last_offset = offset;
        batches.back().acknowledge_types.push_back(std::to_underlying(type));
      }
      for (auto& each : batches) {
        if (auto& all = each.acknowledge_types;
            std::ranges::count(all, all.front()) == std::ssize(all))
          all.resize(1);
      }
    }
    return topics;
  }

  /// The request also carries the acknowledgements that are due. They are never sent again.
  template <class Request>
  Request::Response exchange(Link& link, Request request, const TopicIdPartitions& added) {
    const auto acknowledgements = std::exchange(link.due, {});
    auto listed = acknowledgements;
    for (const auto& id : added) listed[id];
    request.group_id = config_.group_id;
    request.member_id = member_.id();
    request.topics = request_topics(listed);
    for (auto& topic : request.topics) topic.topic = name_of({topic.topic_id, 0}).topic;
    link.is_acknowledging = !acknowledgements.empty();
    typename Request::Response response{.error_code = ErrorCode::network_exception};
    if (auto* connection = cluster_.connection(link.broker)) {
      if (auto received = connection->call(request, config_.client.request_timeout))
        response = std::move(*received);
    }
    link.is_acknowledging = false;
    report(acknowledgements, response);
    ++link.epoch;
    if (response.error_code != ErrorCode::none) {
      link.epoch = initial_share_epoch;
      link.session.clear();
      cluster_.request_refresh();
      node_.sleep_for(config_.client.retry_backoff);
    }
    return response;
  }

  template <class Response>
  void report(const Acknowledgements& acknowledgements, const Response& response) {
    for (const auto& [id, types] : acknowledgements) {
      const auto error = acknowledge_error_in(response, id.topic, id.partition);
      if (error == ErrorCode::none) continue;
      if (failure_) failure_ = Error{error};
      node_.record(client::AcknowledgementFailed{
          config_.group_id, name_of(id), types.begin()->first, types.rbegin()->first, error});
      changed_.notify_all();
    }
  }

  void fetch(Link& link, const TopicIdPartitions& led) {
    ShareFetchRequest request{
        .share_session_epoch = link.epoch,
        .max_wait_ms = milliseconds(config_.fetch_max_wait),
        .min_bytes = config_.fetch_min_bytes,
        .max_bytes = config_.fetch_max_bytes,
        .max_records = config_.max_poll_records,
        .batch_size = config_.max_poll_records,
        .share_acquire_mode = static_cast<std::int8_t>(share_.limits_records)};
    for (const auto& [id, types] : link.due) link.session.insert(id);
    for (const auto& id : std::exchange(link.session, led)) {
      if (!led.contains(id)) request.forgotten_topics.push_back({id.topic, {id.partition}});
    }
    ++fetches_;
    const auto response = exchange(link, std::move(request), led);
    --fetches_;
    link.last_fetch = node_.now();
    bool has_error = false;
    for (const auto& topic : response.responses) {
      for (const auto& each : topic.partitions) {
        has_error |= each.error_code != ErrorCode::none;
        take({&link, {topic.topic_id, each.partition_index}}, each);
      }
    }
    if (!buffered_.empty()) wants_records_ = false;
    if (!has_error) return;
    cluster_.request_refresh();
    changed_.notify_all();
    node_.sleep_for(config_.client.retry_backoff);
  }

  /// An acquired offset without a record is acknowledged as a gap.
  void take(const Origin& origin, const ShareFetchPartition& fetched) {
    std::set<std::int64_t> gaps;
    for (const auto& range : fetched.acquired_records) {
      for (auto offset = range.first_offset; offset <= range.last_offset; ++offset)
        gaps.insert(offset);
    }
    for (const auto& [view, part] : acquired_batches(fetched)) {
      auto batch = wire::decode(view.bytes);
      if (!batch) return;  // The locks expire.
      for (auto& each : batch->records) {
        const auto offset = view.header.base_offset.value() + each.offset_delta;
        if (view.header.is_control || offset < part.first_offset || offset > part.last_offset)
          continue;
        gaps.erase(offset);
        buffered_.push_back({origin,
                             {name_of(origin.id), offset, view.header.partition_leader_epoch,
                              part.delivery_count, std::move(each.record)}});
      }
    }
    for (const auto offset : gaps) origin.link->due[origin.id][offset] = AcknowledgeType::gap;
  }

  sim::Node& node_;
  const ShareConsumerConfig share_;
  const ConsumerConfig& config_ = share_.consumer;
  ClusterClient cluster_;
  sim::Signal changed_;
  ShareMembership member_;
  std::map<BrokerId, Link> links_;
  std::vector<std::pair<Origin, ShareRecord>> buffered_;
  std::map<std::pair<TopicPartition, std::int64_t>, Origin> polled_;  // and not acknowledged yet
  Outcome<> failure_;  // the first since the commit began
  int fetches_ = 0;    // in flight
  bool wants_records_ = false;
  bool is_closing_ = false;
  bool is_stopped_ = false;
};

ShareConsumer::ShareConsumer(sim::Node& node, const ShareConsumerConfig& config,
                             std::vector<std::string> topics)
    : core_(std::make_shared<ShareConsumerCore>(node, config, std::move(topics))) {
  core_->start();
}

ShareConsumer::~ShareConsumer() { core_->stop(); }

Outcome<std::vector<ShareRecord>> ShareConsumer::poll(Duration timeout) {
  return core_->poll(timeout);
}

void ShareConsumer::acknowledge(const ShareRecord& record, AcknowledgeType type) {
  core_->acknowledge(record, type);
}

Outcome<> ShareConsumer::commit_sync() { return core_->commit_sync(); }

void ShareConsumer::close() { core_->close(); }

}  // namespace logquake::kafka
