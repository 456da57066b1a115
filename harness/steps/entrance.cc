#include "harness/steps/entrance.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <utility>

#include "harness/document/text_files.h"
#include "sim/base/format.h"

namespace logquake::scenario {

JournalFile::JournalFile(const std::string& path, Say say)
    : file_(std::fopen(path.c_str(), "abe")), say_(std::move(say)) {
  if (file_ == nullptr) give_up({}, std::strerror(errno));
}

JournalFile::~JournalFile() {
  if (file_ != nullptr) std::fclose(file_);
}

void JournalFile::add(const JournalEntry& entry) {
  constexpr std::size_t room_for_head_and_foot = 1024;
  if (!is_whole_) return;
  const auto line = journal_line(entry);
  bytes_ += line.size();
  if (bytes_ + room_for_head_and_foot > most_journal_bytes) {
    give_up(entry.at, format("it has reached its limit of {} MiB", most_journal_bytes >> 20));
  } else if (std::fwrite(line.data(), 1, line.size(), file_) != line.size() ||
             std::fflush(file_) != 0) {
    give_up(entry.at, std::strerror(errno));
  }
}

void JournalFile::end_with(std::uint64_t fingerprint) {
  if (is_whole_) std::fputs(fingerprint_line(fingerprint).c_str(), file_);
}

void JournalFile::give_up(Duration at, const std::string& why) {
  is_whole_ = false;
  say_(format(
      "the journal ends at {}s: {}. The session continues and is checked, but a replay stops there",
      at / 1s, why));
}

void Entrance::catch_up() {
  auto room = pace_.skips_waits() ? skips_until_ - skipped() : Duration::zero();
  if (room > Duration::zero())
    room = stage_.visitors().has_unknown_deadline()
               ? Duration::zero()
               : std::min(room, deadlines_.room({stage_.now(), skipped()}));
  stage_.run_to(pace_.target(stage_.now(), std::chrono::steady_clock::now(), clients_ > 0, room));
}

void Entrance::note(const ClientDeadline& deadline) {
  if (pace_.skips_waits()) deadlines_.note(deadline, {stage_.now(), skipped()});
}

Result<std::string> Entrance::enter(JournalEntry entry) {
  if (entry.kind != JournalEntry::Kind::ends) catch_up();
  // A broken promise may have stopped the run in the middle of an instant.
  if (!stage_.goes_on() && entry.kind != JournalEntry::Kind::ends)
    return Error{ErrorCode::closed, "the session is over"};
  note_interest();
  entry.at = stage_.now();
  journal_.add(entry);
  return stage_.enter(entry);
}

Pace::RealTime Entrance::next_due() const {
  constexpr Duration longest_rest = 50ms;  // chosen: who waits for a condition hears of it soon
  const auto& simulation = stage_.simulation();
  const auto next = simulation.next_event();
  return pace_.due(stage_.now() +
                   (next ? std::min(*next - simulation.now(), longest_rest) : longest_rest));
}

}  // namespace logquake::scenario
