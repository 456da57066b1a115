// The view of modelled brokers: their segment files, and the trace events of every replica.
#pragma once

#include "models/protocol/ids.h"
#include "scenarios/kafka/ledger/broker_view.h"
#include "sim/trace/shared_view.h"

namespace logquake::scenario::ledger {

class ModelledBrokers : public BrokerView {
 public:
  explicit ModelledBrokers(const sim::SharedView<CleanHistory>& history) : history_(history) {}

  bool sees_inside() const override { return true; }
  bool has_transactions() const override { return history_->transactions().is_used(); }
  std::shared_ptr<const Transaction> transaction_of(std::int64_t session) const override {
    return history_->transactions().current(session);
  }
  Grant why_torn(const Transaction& transaction) const override {
    return history_->grant_for(transaction);
  }
  void locate(const PartitionRecords& records, std::span<Fate> fates,
              sim::Simulation* simulation) const override;
  std::optional<std::int64_t> log_end(const PartitionRecords& records) const override;
  std::optional<TransactionLog::Visibility> visibility(const PartitionRecords& records,
                                                       const StoredRecord& record) const override;
  Outcome why_lost(const PartitionRecords& records, const StoredRecord& record) const override;
  Outcome why_unreadable(const PartitionRecords& records,
                         const StoredRecord& record) const override;
  Outcome why_unstored(const PartitionRecords& records, const UnstoredSend& send,
                       Instant now) const override;
  Loss loss_in(const kafka::TopicPartition& partition,
               std::optional<std::int64_t> from) const override;
  Loss loss_since(const kafka::TopicPartition& partition, AppendTime since) const override;
  Loss loss_of_offsets(const std::string& group, AppendTime since) const override;
  bool may_start_beyond(const kafka::TopicPartition& partition, std::int64_t offset) const override;

 private:
  const sim::SharedView<CleanHistory>& history_;
};

}  // namespace logquake::scenario::ledger
