#include "models/database/binlog/binary_log.h"

#include <algorithm>
#include <utility>

#include "models/database/values/error_texts.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::database {
namespace {

ByteView events_in(const BinaryLog::File& file) {
  if (!text_of(file.bytes).starts_with(binlog_magic)) return {};
  return ByteView(file.bytes).subspan(binlog_magic.size());
}

/// What its second event lists; nothing for a file that has none.
std::optional<Gtids> state_before(const BinaryLog::File& file) {
  ByteView bytes = events_in(file);
  const auto second = take_event(bytes) ? take_event(bytes) : std::nullopt;
  const auto* list = second ? second->as<GtidListEvent>() : nullptr;
  return list == nullptr ? std::nullopt : std::optional(list->gtids);
}

}  // namespace

SqlError cannot_read_log(std::string why) {
  return SqlError::of(SqlErrorCode::cannot_read_binary_log, std::move(why));
}

BinaryLog::BinaryLog(BinlogSettings settings, std::uint32_t server)
    : settings_(std::move(settings)), server_(server) {}

void BinaryLog::take_up(std::vector<File> found) {
  while (!found.empty() && !state_before(found.back())) found.pop_back();
  for (File& file : found) {
    state_ = state_before(file).value_or(state_);
    std::int64_t whole = 0;
    std::optional<GtidEvent> open;
    ByteView bytes = events_in(file);
    while (const auto event = take_event(bytes)) {
      file.last_time = std::max(file.last_time, event->time);
      if (const auto* begin = event->as<GtidEvent>()) {
        open = *begin;
      } else if (!open || open->is_standalone || event->as<XidEvent>() != nullptr) {
        if (open) note(std::exchange(open, {})->gtid);
        whole = event->end;
      }
    }
    if (&file == &found.back()) file.bytes.resize(static_cast<std::size_t>(whole));
    files_.push_back(std::move(file));
  }
}

void BinaryLog::open(std::uint32_t now) { begin_file(now, true); }

std::string BinaryLog::next_name() const {
  const std::string_view last = files_.empty() ? std::string_view() : files_.back().name;
  const auto number = parse_number<std::int64_t>(last.substr(last.rfind('.') + 1));
  return format("{}.{:06}", settings_.name, number.value_or(0) + 1);
}

void BinaryLog::begin_file(std::uint32_t now, bool is_after_start) {
  const std::string before = is_after_start ? std::string() : files_.back().name;
  files_.push_back({.name = next_name(), .bytes = to_bytes(binlog_magic)});
  add({FormatEvent{is_after_start}, now, server_});
  add({GtidListEvent{state_}, now, server_});
  if (!is_after_start) add({CheckpointEvent{before}, now, server_});
  add({CheckpointEvent{files_.back().name}, now, server_});
  if (settings_.expire_seconds > 0) purge_older_than(now - settings_.expire_seconds);
}

void BinaryLog::add(const BinlogEvent& event) {
  File& file = files_.back();
  const Bytes bytes = bytes_of(event, std::ssize(file.bytes));
  file.bytes.insert(file.bytes.end(), bytes.begin(), bytes.end());
  file.last_time = std::max(file.last_time, event.time);
}

void BinaryLog::note(const Gtid& gtid) {
  std::erase_if(state_, [&gtid](const Gtid& each) {
    return each.domain == gtid.domain && each.server == gtid.server;
  });
  state_.push_back(gtid);
}

Bytes BinaryLog::append(const EventGroup& group, std::uint32_t now) {
  const std::int64_t begin = end().offset;
  for (const BinlogEvent& event : group) add(event);
  Bytes bytes(files_.back().bytes.begin() + begin, files_.back().bytes.end());
  note(group.front().as<GtidEvent>()->gtid);
  ++groups_;
  if (end().offset >= settings_.file_bytes) rotate(now);
  return bytes;
}

void BinaryLog::rotate(std::uint32_t now) {
  add({RotateEvent{next_name()}, now, server_});
  begin_file(now, false);
}

SqlStatus BinaryLog::purge_before(const std::string& file) {
  if (find(file) == nullptr)
    return SqlError::of(SqlErrorCode::unknown_binary_log, "Target log not found in binlog index");
  while (files_.front().name != file) files_.pop_front();
  return {};
}

void BinaryLog::purge_older_than(std::int64_t time) {
  while (files_.size() > 1 && files_.front().last_time < time) files_.pop_front();
}

void BinaryLog::reset() {
  files_.clear();
  state_.clear();
  ++resets_;
}

const BinaryLog::File* BinaryLog::find(std::string_view name) const {
  const auto found = std::ranges::find(files_, name, &File::name);
  return found == files_.end() ? nullptr : &*found;
}

Gtids BinaryLog::position() const {
  Gtids position;
  for (const Gtid& gtid : state_) advance(position, gtid);
  return position;
}

bool BinaryLog::has(const Gtid& gtid) const {
  return std::ranges::any_of(state_, [&gtid](const Gtid& each) {
    return each.domain == gtid.domain && each.server == gtid.server &&
           each.sequence >= gtid.sequence;
  });
}

SqlResult<BinlogPosition> BinaryLog::start_at(BinlogPosition asked) const {
  if (asked.file.empty()) asked.file = files_.front().name;
  const File* file = find(asked.file);
  if (file == nullptr)
    return cannot_read_log(format("{} in binary log index file", error_texts::purged_file));
  if (asked.offset < first_event_offset || asked.offset > std::ssize(file->bytes))
    return cannot_read_log("Client requested master to start replication from impossible position");
  return asked;
}

SqlResult<BinlogPosition> BinaryLog::start_after(const Gtids& seen) const {
  for (const Gtid& gtid : seen) {
    const auto last = std::find_if(state_.rbegin(), state_.rend(), [&gtid](const Gtid& each) {
      return each.domain == gtid.domain;
    });
    if (last == state_.rend() || has(gtid)) continue;
    return cannot_read_log(
        format("Error: connecting slave requested to start from GTID {}, which {}{}",
               to_string(gtid), error_texts::unknown_gtid,
               last->sequence < gtid.sequence
                   ? ""
                   : ". Since the master's binlog contains GTIDs with higher sequence numbers, it "
                     "probably means that the slave has diverged due to executing extra erroneous "
                     "transactions"));
  }
  const auto is_seen = [&seen](const Gtid& gtid) {
    return std::ranges::any_of(seen, [&gtid](const Gtid& each) {
      return each.domain == gtid.domain && each.sequence >= gtid.sequence;
    });
  };
  for (auto file = files_.rbegin(); file != files_.rend(); ++file) {
    const auto before = state_before(*file);
    if (before && std::ranges::all_of(*before, is_seen)) return BinlogPosition{file->name};
  }
  return cannot_read_log(
      format("{} requested by slave in any binlog files. Probably the slave state "
             "is too old and required binlog files have been purged.",
             error_texts::purged_gtid));
}

SqlResult<BinlogPosition> BinaryLog::start_after(const GtidSet& seen) const {
  if (!GtidSet(state_).contains(seen))
    return cannot_read_log(
        format("A part of the GTID set {} {}", seen.text(), error_texts::unknown_gtid));
  for (auto file = files_.rbegin(); file != files_.rend(); ++file) {
    const auto before = state_before(*file);
    if (before && seen.contains(GtidSet(*before))) return BinlogPosition{file->name};
  }
  return cannot_read_log(format("{} {}: the server has purged {}", error_texts::purged_gtid,
                                seen.text(), purged().text()));
}

GtidSet BinaryLog::purged() const {
  return GtidSet(files_.empty() ? Gtids{} : state_before(files_.front()).value_or(Gtids{}));
}

}  // namespace logquake::database
