#include "scenarios/platform/views/replica_contents.h"

#include <utility>

#include "models/protocol/wire/record_batch.h"

namespace logquake::scenario {

void ReplicaContents::add(const kafka::BatchAppended& appended) {
  const auto [known, is_new] =
      batches_.try_emplace({appended.partition, appended.base_offset, appended.digest});
  if (!is_new) return;
  const auto batch = kafka::wire::decode(appended.bytes);
  if (!batch) return;
  const bool is_marker = batch->header.is_control;
  const auto text = [is_marker](const std::optional<Bytes>& bytes) {
    return bytes && !is_marker ? std::optional<std::string>(text_of(*bytes)) : std::nullopt;
  };
  if (batch->header.is_transactional) known->second.transaction = batch->header.producer_id;
  for (const auto& [delta, record] : batch->records)
    known->second.records.push_back(
        {.offset = appended.base_offset.value() + delta,
         .key = text(record.key),
         .value = text(record.value),
         .is_marker = is_marker,
         .is_aborted =
             is_marker && kafka::wire::control_type(record) == kafka::wire::ControlType::abort});
}

void ReplicaContents::update(const kafka::TopicPartition& partition, kafka::BrokerId broker,
                             const ReplicaLog& log, PlatformState::Replica& state) {
  auto& copied = copied_[{partition, broker}];
  const auto batch_at = [&log](std::size_t index) {
    return log.batches.begin() + static_cast<std::ptrdiff_t>(index);
  };
  const bool has_only_grown = !state.log.empty() && state.log_start == log.start.value() &&
                              copied.batches > 0 && copied.batches <= log.batches.size() &&
                              batch_at(0)->second.fact == copied.first &&
                              batch_at(copied.batches - 1)->second.fact == copied.last;
  if (!has_only_grown) {
    state.log.clear();
    copied = {};
  }
  for (auto batch = batch_at(copied.batches); batch != log.batches.end(); ++batch) {
    const auto known = batches_.find({partition, batch->first, batch->second.digest});
    if (known == batches_.end()) continue;
    const auto& transaction = known->second.transaction;
    for (auto record : known->second.records) {
      if (record.offset < log.start.value()) continue;
      record.epoch = batch->second.epoch.value();
      if (transaction && record.is_marker) {
        for (const auto at : std::exchange(copied.open[*transaction], {}))
          state.log[at].is_aborted = record.is_aborted;
      } else if (transaction) {
        copied.open[*transaction].push_back(state.log.size());
      }
      state.log.push_back(std::move(record));
    }
  }
  if (!log.batches.empty())
    copied = {log.batches.size(), batch_at(0)->second.fact, log.batches.rbegin()->second.fact,
              std::move(copied.open)};
  state.log_start = log.start.value();
  state.log_end = log.end.value();
}

}  // namespace logquake::scenario
