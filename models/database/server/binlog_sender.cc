#include "models/database/server/binlog_sender.h"

#include <algorithm>
#include <utility>

#include "models/database/facts.h"
#include "sim/base/format.h"

namespace logquake::database {

BinlogSender::BinlogSender(sim::Node& node, const BinaryLog& log, BinlogFiles& files,
                           sim::Connection& reader, BinlogDump dump)
    : node_(node),
      log_(log),
      files_(files),
      reader_(reader),
      dump_(std::move(dump)),
      resets_(log.resets()) {}

SqlStatus BinlogSender::begin() {
  if (dump_.after) seen_set_ = GtidSet::parse(*dump_.after);
  if (dump_.after && !seen_set_) {
    auto seen = parse_gtids(*dump_.after);
    if (!seen)
      return cannot_read_log(
          "Out of memory or malformed slave request when obtaining start position from GTID state");
    seen_ = std::move(*seen);
  }
  auto start = seen_set_     ? log_.start_after(*seen_set_)
               : dump_.after ? log_.start_after(seen_)
                             : log_.start_at({dump_.file, dump_.offset});
  if (!start) return start.error();
  next_ = std::move(*start);
  return {};
}

std::string BinlogSender::run(const std::function<bool()>& is_replaced) {
  const SqlStatus begun = begin();
  node_.record(
      LogRequested{dump_.server_id,
                   dump_.after ? "GTID " + *dump_.after : format("{}:{}", dump_.file, dump_.offset),
                   begun.ok() ? "" : begun.error().message});
  if (!begun.ok()) return end_with(begun.error());
  while (!is_replaced()) {
    const BinlogPosition before = next_;
    auto news = take_news();
    if (!news) return end_with(news.error());
    if (news->empty() && next_ != before) continue;
    if (news->empty() &&
        files_.progress().wait(dump_.heartbeat > Duration::zero() ? dump_.heartbeat : sim::forever))
      continue;
    if (auto sent = reader_.send(BinlogEvents{.events = std::move(*news)}); !sent.ok())
      return std::string(name_of(sent.error().code));
  }
  return end_with(SqlError::of(SqlErrorCode::same_server_id,
                               "A slave with the same server_uuid/server_id is already connected"));
}

std::string BinlogSender::end_with(SqlError error) {
  std::string why = error.message;
  (void)reader_.send(BinlogEvents{.error = std::move(error)});  // it is over in any case
  return why;
}

SqlResult<Bytes> BinlogSender::take_news() {
  constexpr std::size_t most_bytes = 64 << 10;  // chosen: about a socket's buffer
  const BinaryLog::File* file = log_.find(next_.file);
  if (file == nullptr || resets_ != log_.resets())
    return cannot_read_log("could not find next log");
  const BinlogPosition& published = files_.published();
  Bytes news;
  if (next_.file > published.file) return news;
  if (!std::exchange(is_file_told_, true))
    news = bytes_of({.body = RotateEvent{next_.file, next_.offset}}, 0);
  const std::int64_t size = std::ssize(file->bytes);
  const std::int64_t end = next_.file == published.file ? std::min(published.offset, size) : size;
  while (next_.offset < end && news.size() < most_bytes) {
    const ByteView rest = ByteView(file->bytes).subspan(static_cast<std::size_t>(next_.offset));
    ByteView behind = rest;
    const auto event = take_event(behind);
    if (!event && !news.empty()) return news;
    if (!event)
      return cannot_read_log(
          "binlog truncated in the middle of event; consider out of disk space on master");
    const ByteView bytes = rest.first(rest.size() - behind.size());
    if (is_wanted(*event)) news.insert(news.end(), bytes.begin(), bytes.end());
    next_.offset += std::ssize(bytes);
  }
  if (next_.offset == size && next_.file != published.file) {
    const auto& files = log_.files();
    next_ = {std::next(std::ranges::find(files, next_.file, &BinaryLog::File::name))->name};
    is_file_told_ = false;
  }
  return news;
}

bool BinlogSender::is_wanted(const BinlogEvent& event) {
  if (const auto* begin = event.as<GtidEvent>()) {
    is_skipping_ =
        (seen_set_ && seen_set_->contains(begin->gtid)) ||
        std::ranges::any_of(seen_, [begin](const Gtid& seen) {
          return seen.domain == begin->gtid.domain && seen.sequence >= begin->gtid.sequence;
        });
  } else if (event.as<RotateEvent>() != nullptr || event.as<FormatEvent>() != nullptr) {
    is_skipping_ = false;
  }
  return !is_skipping_ && (dump_.wants_annotations || event.as<AnnotateEvent>() == nullptr);
}

}  // namespace logquake::database
