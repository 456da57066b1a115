// The records of one partition that a share group has in flight, as a pure state machine.
// Its leader stores each change before it counts. Source: K-SHR-2, K-SHR-3, K-SHR-5 to K-SHR-8.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "models/protocol/share_fetch.h"
#include "models/protocol/share_state_messages.h"
#include "sim/base/time.h"

namespace logquake::kafka {

struct SharePartitionRules {
  Duration lock_duration = 30s;
  std::int32_t delivery_limit = 5;
  std::int32_t max_locks = 2000;
  bool allows_renewal = true;
  /// Injected bugs.
  struct Mistakes {
    bool skips_gaps = false;
    bool loses_lock_in_rollback = false;
    bool acquires_held = false;
    bool ignores_window = false;
    bool archives_early = false;
  } mistakes{};
};

/// The end of a delivery, or of the wait for one.
struct Settlement {
  enum class Why : std::uint8_t {
    gap,  // The first four are in the order of AcknowledgeType.
    accepted,
    released,
    rejected,
    lock_expired,
    session_closed,
    compacted,
    aborted
  };
  StateBatch batch;
  Why why{};
  bool operator==(const Settlement&) const = default;
};
using Settlements = std::vector<Settlement>;

class SharePartition {
 public:
  /// A record batch that the leader has read from its log.
  struct LogBatch {
    std::int64_t first = 0;
    std::int64_t last = 0;
    bool is_aborted = false;
  };
  struct Ask {
    std::string member;
    std::int64_t max_records = 0;
    std::int64_t batch_size = 0;  // Longer ranges are divided, between record batches.
    bool is_exact = false;        // `max_records` is not rounded up to whole record batches.
  };

  /// `stored` is sorted. Records between those batches were never settled.
  SharePartition(const SharePartitionRules& initial_rules, std::int64_t start,
                 const std::vector<StateBatch>& stored);

  /// The group's settings can change while it runs.
  SharePartitionRules rules;

  std::int64_t start_offset() const { return start_; }
  /// Counts the records from the start offset on that are done with, or are about to be.
  std::int32_t complete_count() const;
  /// Returns where the leader reads next, or nothing while all locks are taken.
  std::optional<std::int64_t> next_offset() const;

  /// `batches` were read from next_offset() on. `archived` gets what nobody will ever be sent.
  std::vector<AcquiredRecords> acquire(const Ask& ask, std::span<const LogBatch> batches,
                                       Instant now, Settlements& archived);

  // These two begin changes, which end_write() makes or takes back.
  /// It changes all records or none. Errors: INVALID_RECORD_STATE, INVALID_REQUEST.
  Outcome<Settlements> acknowledge(const std::string& member,
                                   const std::vector<AcknowledgementBatch>& batches, Instant now);
  Settlements release_all(const std::string& member);
  /// After a failure the member holds the records again, until their locks expire.
  void end_write(const Settlements& changes, bool is_stored);

  std::optional<Instant> next_expiry() const;
  /// These changes count at once, whether or not they can be stored.
  Settlements expire_locks(Instant now);
  /// Moves the start offset past the records that are done with.
  void advance();
  /// Retention has deleted the records below that offset.
  void move_start_to(std::int64_t log_start);

 private:
  struct Delivery {
    RecordState state = RecordState::available;
    std::int16_t count = 0;
    // Invariant: only an acquired record has these three.
    std::string member{};
    Instant lock_ends{};
    std::optional<RecordState> next{};  // that is being stored

    bool is_complete() const { return state > RecordState::acquired; }
  };
  /// Records that were acquired together. They move together until a request divides them.
  struct Range {
    std::vector<Delivery> records;
    bool is_divided = false;
  };
  using Ranges = std::map<std::int64_t, Range>;  // by first offset
  /// After loading: the offsets from `next` to `last` may still have records without any state.
  struct Gaps {
    std::int64_t next = 0;
    std::int64_t last = 0;
  };
  struct Acquisition;

  static std::int64_t last_of(const Ranges::value_type& range) {
    return range.first + std::ssize(range.second.records) - 1;
  }
  /// Returns the last range that begins at or below the offset, or end().
  Ranges::iterator range_from(std::int64_t offset);
  std::int64_t in_flight() const { return ranges_.empty() ? 0 : end_ - start_ + 1; }
  bool has_gaps() const { return gaps_ && gaps_->last == end_; }
  std::int64_t first_available() const;
  RecordState state_after_release(std::int64_t offset, const Delivery& record) const;
  /// Calls `visit(offset, record)` for the records from `first` to `last`.
  template <class Visit>
  void visit(std::int64_t first, std::int64_t last, Visit visit);
  void archive(std::int64_t first, std::int64_t last, RecordState from, Settlement::Why why,
               Settlements& archived);
  void check_invariants() const;

  // ---- share_acquisition.cc ----
  void acquire_known(Acquisition& taken, std::int64_t from);
  bool is_acquirable(const Delivery& record) const;
  void acquire_again(Acquisition& taken, Ranges::value_type& range);
  void acquire_new(Acquisition& taken, std::int64_t first, std::int64_t last);
  void pass_gaps(std::int64_t next);
  void hide_aborted(Acquisition& taken, Settlements& archived);

  Outcome<> acknowledge(const std::string& member, const AcknowledgementBatch& batch, Instant now,
                        Settlements& changes);

  std::int64_t start_;
  std::int64_t end_;  // the last offset of `ranges_`, but never below `start_`
  Ranges ranges_;
  std::optional<Gaps> gaps_;
};

}  // namespace logquake::kafka
