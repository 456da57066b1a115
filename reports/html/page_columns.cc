#include "reports/html/page_columns.h"

#include <utility>

#include "sim/base/hash.h"

namespace logquake::report {

// Seven bits a byte, the lowest first; the sign is the lowest bit of all.
void PageColumns::put(std::int64_t number) {
  auto rest = static_cast<std::uint64_t>(number) << 1;
  if (number < 0) rest = ~rest;
  for (; rest > 127; rest >>= 7) bytes_ += static_cast<char>((rest & 127) | 128);
  bytes_ += static_cast<char>(rest);
}

void PageColumns::add(std::string name, const Numbers& values, Form form) {
  const auto begin = bytes_.size();
  std::int64_t before = 0;
  for (const auto value : values) {
    put(value - before);
    if (form == Form::differences) before = value;
  }
  columns_.push_back({std::move(name), values.size(), form, bytes_.size() - begin});
}

std::int64_t PageTexts::number_of(std::string_view text) {
  if (text.empty()) return 0;
  auto& number = by_hash_[hash64(text)];
  if (number == 0) number = static_cast<std::int64_t>(all_.size());
  const auto at = static_cast<std::size_t>(number);
  if (at < all_.size() && all_[at] == text) return number;
  // New, or the one text in 2^64 with another's hash, which is then kept as often as it comes.
  all_.emplace_back(text);
  return static_cast<std::int64_t>(all_.size()) - 1;
}

}  // namespace logquake::report
