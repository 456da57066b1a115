// Joins the producer's batches to its transactions. Source: K-TXN-3, K-TXN-5, K-TXN-60.

#include "models/client/error_texts.h"
#include "models/client/facts.h"
#include "models/client/producer_core.h"

namespace logquake::kafka {

namespace {

Error not_transactional() {
  return {ErrorCode::invalid_request,
          "Transactional method invoked on a non-transactional producer."};
}

}  // namespace

void ProducerCore::adopt_identity() {
  accumulator_.set_transactional_identity(transactions_->producer_id(), transactions_->epoch());
}

Outcome<> ProducerCore::init_transactions() {
  if (!transactions_) return not_transactional();
  if (auto done = transactions_->init(); !done) return done;
  adopt_identity();
  node_.record(client::ProducerIdentified{config_.client.client_id, transactions_->producer_id(),
                                          transactions_->epoch()});
  return {};
}

Outcome<> ProducerCore::begin_transaction() {
  return transactions_ ? transactions_->begin() : not_transactional();
}

Outcome<> ProducerCore::send_offsets_to_transaction(const Offsets& offsets,
                                                    const ConsumerGroupMetadata& group) {
  return transactions_ ? transactions_->send_offsets(offsets, group) : not_transactional();
}

Outcome<> ProducerCore::end_transaction(bool commits) {
  if (!transactions_) return not_transactional();
  const auto deadline = deadline_after(node_.now(), config_.max_block);
  if (auto allowed = transactions_->prepare_end(commits); !allowed) return allowed;
  drop_doomed_batches();
  accumulator_.begin_flush();
  wake_links();
  const bool is_flushed = progress_.wait_until(
      [this] { return is_closed_ || (accumulator_.is_empty() && !transactions_->is_adding()); },
      config_.max_block);
  accumulator_.end_flush();
  if (is_closed_)
    return Error{ErrorCode::unknown_server_error, std::string(client::closed_producer)};
  if (!is_flushed)
    return Error{ErrorCode::request_timed_out, "Timeout expired while awaiting EndTxn"};
  if (auto done = transactions_->end(commits, deadline); !done) return done;
  adopt_identity();
  return {};
}

// A batch with sequence numbers is retried through a plain abort, which keeps the epoch: to drop it would leave a gap.
void ProducerCore::drop_doomed_batches() {
  if (!transactions_->is_doomed()) return;
  for (const auto& done :
       accumulator_.drop_queued(ErrorCode::transaction_abortable, transactions_->resets_sequences())
           .done)
    finish(done);
}

void ProducerCore::keep_adding_partitions() {
  while (!is_closed_) {
    if (!transactions_->add_partitions()) {
      lifecycle_.wait();
      continue;
    }
    drop_doomed_batches();
    wake_links();
    progress_.notify_all();
  }
}

}  // namespace logquake::kafka
