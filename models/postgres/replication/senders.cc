#include "models/postgres/replication/senders.h"

#include "models/postgres/facts.h"
#include "models/postgres/replication/decoder.h"
#include "models/postgres/storage/backend_state.h"
#include "models/postgres/wire/stream_messages.h"
#include "sim/base/ascii.h"

namespace logquake::postgres {
namespace {

/// The connection's task takes the reader's messages, and a second task sends.
class WalSender {
 public:
  /// Without a decoder it is physical, and may have no slot.
  WalSender(WalSenders& all, Backend& backend, SenderLink& link, SlotPointer slot,
            LogicalDecoder* decoder, Lsn from)
      : all_(all),
        engine_(all.engine),
        wal_(engine_.storage().wal),
        link_(link),
        slot_(std::move(slot)),
        decoder_(decoder),
        state_{backend, decoder != nullptr, from} {}

  void run() {
    all_.active.push_back(&state_);
    send(Done{});
    bool is_sending = true;
    engine_.node()->spawn(format("walsender-{}", login().pid), [&] {
      while (ending_.empty()) send_next();
      is_sending = false;
      engine_.notify();
    });
    while (ending_.empty()) receive_next();
    engine_.wait("the WAL sender's end", [&] { return !is_sending; });
    std::erase(all_.active, &state_);
    engine_.record(StreamEnded{slot_name(), login().host, ending_, has_timed_out_});
    if (slot_) all_.slots.release(*slot_);
    all_.release_commits();
    engine_.notify();
  }

 private:
  const Login& login() const { return state_.backend.login(); }
  std::string slot_name() const { return slot_ ? slot_->name : ""; }
  Lsn limit() const { return decoder_ != nullptr ? all_.readable(*slot_) : wal_.flushed; }
  bool has_work() const {
    return messages_sent_ - messages_read_ < stream_window &&
           (!queue_.empty() || (state_.sent < wal_.end && state_.sent < limit()));
  }
  bool has_finished() const {
    return state_.is_stopping &&
           (state_.reported.flushed != 0 ? state_.reported.flushed : state_.reported.written) >=
               wal_.flushed;
  }

  void end(std::string_view why) {
    if (ending_.empty()) ending_ = why;
    link_.close();
    engine_.notify();
  }
  void send(sim::Payload message) {
    if (!ending_.empty()) return;
    if (const auto sent = link_.send(std::move(message)); !sent) end(name_of(sent.error().code));
  }
  void fail(const SqlError& error) {
    send(error);
    end(error.message);
  }

  void receive_next() {
    const Duration half = limit_or_none(timeout_ / 2);
    auto message = link_.receive(half);
    if (message.is(ErrorCode::timed_out) && ending_.empty()) {
      asks_for_reply_ = owes_keepalive_ = true;
      engine_.notify();
      message = link_.receive(half);
    }
    if (!ending_.empty()) return;
    has_timed_out_ = message.is(ErrorCode::timed_out);
    if (!message)
      return end(has_timed_out_ ? "terminating walsender process due to replication timeout"
                                : name_of(message.error().code));
    if (message->as<EndStream>() != nullptr) return end("the reader sent CopyDone");
    if (const auto* read = message->as<StreamRead>()) messages_read_ = read->messages;
    if (const auto* status = message->as<StatusUpdate>()) take_status(*status);
    engine_.notify();
  }

  void take_status(const StatusUpdate& status) {
    const StatusUpdate old = std::exchange(state_.reported, status);
    if (old.written != status.written || old.flushed != status.flushed ||
        old.applied != status.applied)
      engine_.record(StatusReceived{
          login().host, std::string(state_.backend.settings().text("application_name")),
          slot_name(), state_.is_logical, status.written, status.flushed, status.applied});
    owes_keepalive_ |= status.wants_reply;
    all_.release_commits();
    if (slot_) all_.slots.confirm(slot_, status.flushed, state_.sent, login().host);
  }

  void send_next() {
    const bool& is_terminated = state_.backend.state().is_terminated;
    const bool was_stopping = state_.is_stopping;
    engine_.wait(
        "new WAL",
        [&] {
          return !ending_.empty() || is_terminated || owes_keepalive_ ||
                 was_stopping != state_.is_stopping || has_finished() || has_work();
        },
        was_stopping ? 1s : Duration::max());
    if (!ending_.empty()) return;
    if (is_terminated) return fail(terminated_error());
    if (has_finished()) {
      link_.complete();
      return end("the server shuts down");
    }
    if (state_.is_stopping) asks_for_reply_ = owes_keepalive_ = true;
    decoder_ != nullptr ? send_changes() : send_records();
    if (state_.sent >= wal_.flushed && !std::exchange(state_.has_caught_up, true))
      all_.release_commits();
  }

  void send_records() {
    if (state_.sent < wal_.oldest) return fail(wal_removed_error(wal_, state_.sent));
    owes_keepalive_ = false;
    const Lsn from = std::exchange(state_.sent, wal_.flushed);
    send(WalData{wal_.flushed,
                 std::exchange(asks_for_reply_, false),
                 {wal_.from(from), wal_.from(wal_.flushed)}});
  }

  /// Fills the empty queue with whole transactions.
  void decode() {
    for (const Lsn end = limit();
         decoded_ && queue_.size() < batch_size && decoder_->position() < end;) {
      const std::size_t first = queue_.size();
      decoded_ = decoder_->read(end, queue_);
      if (queue_.size() > first + 2)
        engine_.record(TransactionStreamed{slot_->name, queue_.back().commit,
                                           queue_.back().commit_lsn,
                                           std::span(queue_).subspan(first)});
    }
  }

  void send_changes() {
    StreamBatch batch;
    if (has_work()) {
      if (queue_.empty()) decode();
      if (queue_.size() <= batch_size) batch.messages.swap(queue_);
      for (; taken_ < queue_.size() && batch.messages.size() < batch_size; ++taken_)
        batch.messages.push_back(std::move(queue_[taken_]));
      if (taken_ == queue_.size()) {
        queue_.clear();
        taken_ = 0;
        if (decoded_) state_.sent = decoder_->position();
        owes_keepalive_ |= state_.sent >= limit() && state_.reported.flushed < state_.sent;
      }
    }
    if (std::exchange(owes_keepalive_, false))
      batch.messages.push_back({.kind = StreamMessage::Kind::keepalive,
                                .lsn = state_.sent,
                                .wants_reply = std::exchange(asks_for_reply_, false)});
    messages_sent_ += std::ssize(batch.messages);
    if (!batch.messages.empty()) send(std::move(batch));
    if (!decoded_ && queue_.empty()) fail(decoded_.error());
  }

  static constexpr std::size_t batch_size = 512;  // chosen: about 64 kB

  WalSenders& all_;
  Engine& engine_;
  const Wal& wal_;
  SenderLink& link_;
  SlotPointer slot_;
  LogicalDecoder* decoder_;
  SenderState state_;
  Duration timeout_ = state_.backend.settings().duration("wal_sender_timeout");
  std::vector<StreamMessage> queue_;
  std::size_t taken_ = 0;
  SqlStatus decoded_;
  std::int64_t messages_sent_ = 0;
  std::int64_t messages_read_ = 0;
  bool owes_keepalive_ = true;
  bool asks_for_reply_ = false;
  bool has_timed_out_ = false;
  std::string ending_;
};

SqlStatus check_standby_position(const Wal& wal, const StartPhysicalReplication& request) {
  if (request.timeline > wal.timeline())
    return sql_error("XX000",
                     format("highest timeline {} of the primary is behind recovery timeline {}",
                            wal.timeline(), request.timeline));
  if (request.timeline < wal.timeline_at(request.from - 1))
    return sql_error("XX000", format("new timeline {} forked off current database system timeline "
                                     "{} before current recovery point {}",
                                     wal.timeline(), request.timeline, lsn_text(request.from)));
  if (request.from > wal.flushed)
    return sql_error(
        "XX000",
        format("requested starting point {} is ahead of the WAL flush position of this server {}",
               lsn_text(request.from), lsn_text(wal.flushed)));
  if (request.from < wal.oldest) return wal_removed_error(wal, request.from);
  const auto next = wal.from(request.from);
  if (request.history != (next != wal.records.end() ? (*next)->history : wal.history))
    return sql_error("XX000",
                     format("record with incorrect prev-link at {}", lsn_text(request.from)));
  return {};
}

}  // namespace

SqlStatus WalSenders::stream(Backend& backend, SenderLink& link, const StartReplication& request) {
  const auto slot = slots.acquire_logical(request.slot, backend.login());
  if (!slot) return slot.error();
  if ((*slot)->plugin == "pgoutput" && request.publications.empty()) {
    slots.release(**slot);
    return sql_error("22023", "option \"publication_names\" missing");
  }
  LogicalDecoder decoder(engine, **slot, request);
  engine.record(StreamStarted{request.slot, request.from, decoder.request().from,
                              decoder.request().publications, backend.login().host,
                              std::string(backend.settings().text("application_name"))});
  WalSender(*this, backend, link, *slot, &decoder, decoder.position()).run();
  return {};
}

SqlStatus WalSenders::stream(Backend& backend, SenderLink& link,
                             const StartPhysicalReplication& request) {
  if (auto checked = check_standby_position(engine.storage().wal, request); !checked)
    return checked;
  if (const SlotPointer named = slots.find(request.slot); named && named->is_logical())
    return sql_error("55000", "cannot use a logical replication slot for physical replication");
  const auto slot =
      request.slot.empty() ? SlotPointer() : slots.acquire(request.slot, backend.login().pid);
  if (!slot) return slot.error();
  WalSender(*this, backend, link, *slot, nullptr, request.from).run();
  return {};
}

Lsn WalSenders::readable(const SlotState& slot) const {
  const Wal& wal = engine.storage().wal;
  Lsn limit = engine.storage().mistakes.decodes_unflushed_wal ? wal.end : wal.flushed;
  if (!slot.failover) return limit;
  for (const std::string& name :
       parse_name_list(engine.settings().text("synchronized_standby_slots"))) {
    const SlotPointer standby = slots.find(name);
    if (!standby || standby->is_logical() || standby->is_lost) return 0;
    if (standby->active_pid != 0 || !engine.storage().mistakes.ignores_absent_standby)
      limit = std::min(limit, standby->restart_lsn);
  }
  return limit;
}

void WalSenders::release_commits() {
  const StandbyNames wanted =
      parse_standby_names(engine.settings().text("synchronous_standby_names")).value();
  std::vector<SenderState*> chosen;
  for (SenderState* sender : active) {
    const std::string name = lower_case(sender->backend.settings().text("application_name"));
    const auto listed = std::ranges::find_if(
        wanted.names, [&](const std::string& each) { return each == "*" || each == name; });
    const bool counts = listed != wanted.names.end() && sender->reported.flushed != 0;
    sender->priority = !counts ? 0
                       : wanted.is_quorum
                           ? 1
                           : static_cast<std::size_t>(listed - wanted.names.begin()) + 1;
    sender->sync_state = counts ? "potential" : "async";
    if (counts && sender->has_caught_up) chosen.push_back(sender);
  }
  std::ranges::stable_sort(chosen, {}, &SenderState::priority);
  if (!wanted.is_quorum) chosen.resize(std::min(chosen.size(), wanted.count));
  for (SenderState* sender : chosen) sender->sync_state = wanted.is_quorum ? "quorum" : "sync";
  if (wanted.count == 0 || chosen.size() < wanted.count) return;
  const auto raise = [&](Lsn& acknowledged, Lsn StatusUpdate::*position) {
    std::vector<Lsn> positions;
    for (const SenderState* sender : chosen) positions.push_back(sender->reported.*position);
    std::ranges::sort(positions);
    acknowledged = std::max(acknowledged, positions[positions.size() - wanted.count]);
  };
  auto& acknowledged = engine.storage().wal.acknowledged;
  raise(acknowledged.written, &StatusUpdate::written);
  raise(acknowledged.flushed, &StatusUpdate::flushed);
  raise(acknowledged.applied, &StatusUpdate::applied);
  engine.notify();
}

void WalSenders::stop(bool logical) {
  for (SenderState* sender : active) sender->is_stopping |= sender->is_logical == logical;
  engine.notify();
  engine.wait("the WAL senders' readers",
              [this] { return std::ranges::none_of(active, &SenderState::is_stopping); });
}

}  // namespace logquake::postgres
