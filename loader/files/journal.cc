#include "loader/files/journal.h"

#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace logquake::loader {
namespace {

constexpr long commit_age = 5 * second;

/// The change of a directory's entry or, without a name, of a file's size.
struct Record {
  long at;
  Inode* target;
  Inode* previous;  // of the entry
  long size;
  bool is_cut;
  bool joins_previous;
  std::array<char, 256> name;
};

// It lives in the memfd, because a power loss may follow the death of the process.
struct Journal {
  long begin;
  long end;
  std::array<Record, 1 << 14> ring;

  Record& at(long index) { return ring[index % ring.size()]; }
};
static_assert(sizeof(Journal) <= volume_table_bytes);

Journal& journal() { return *word_cast<Journal*>(volume_base + volume_table_bytes); }

void release_record(const Record& record) {
  for (auto* inode : {record.previous, record.target}) {
    if (!inode) continue;
    --inode->journal_count;
    inode->free_if_unused();
  }
}

void commit_until(long end) {
  auto& log = journal();
  while (log.begin < log.end && (log.begin < end || log.at(log.begin).joins_previous)) {
    const auto& record = log.at(log.begin++);
    if (record.name[0] == '\0') resize_durable_copy(*record.target, record.size, record.is_cut);
    release_record(record);
  }
}

void append_record(const Record& record) {
  auto& log = journal();
  for (auto* inode : {record.previous, record.target}) {
    if (inode) ++inode->journal_count;
  }
  commit_aged_records(record.at);
  if (log.end - log.begin == std::ssize(log.ring))
    commit_until(log.begin + std::ssize(log.ring) / 2);
  log.at(log.end++) = record;
}

void add_once(std::vector<std::string>& names, std::string_view name) {
  if (std::ranges::count(names, name) == 0) names.emplace_back(name);
}

struct UndoneCut {
  const Inode* file;
  long size;
};

void settle_tree(const Inode& directory, PowerLoss& loss, const std::vector<UndoneCut>& cuts,
                 std::vector<std::string>& losses) {
  for (const auto* entry = directory.entries; entry; entry = entry->next) {
    long cut = never;
    for (const auto& [file, size] : cuts) {
      if (file == entry->inode) cut = std::min(cut, size);
    }
    if (S_ISDIR(entry->inode->mode)) settle_tree(*entry->inode, loss, cuts, losses);
    if (settle_pages(*entry->inode, loss, cut)) add_once(losses, entry->name.data());
  }
}

std::string first_few(const std::vector<std::string>& names) {
  constexpr std::size_t most = 3;
  std::string text;
  for (std::size_t at = 0; at < std::min(names.size(), most); ++at)
    text += (at > 0 ? ", " : "") + names[at];
  return names.size() > most ? text + " and " + std::to_string(names.size() - most) + " more"
                             : text;
}

}  // namespace

long change_entry(Inode& directory, std::string_view name, Inode* inode, bool joins_previous) {
  if (directory.storage == Storage::volume) {
    Record record{.at = disk_time(),
                  .target = &directory,
                  .previous = directory.find(name),
                  .joins_previous = joins_previous};
    name.copy(record.name.data(), record.name.size() - 1);
    append_record(record);
  }
  return directory.set_entry(name, inode);
}

void record_resize(Inode& file, long new_size) {
  append_record(
      {.at = disk_time(), .target = &file, .size = new_size, .is_cut = new_size < file.size});
}

void commit_aged_records(long now) {
  auto& log = journal();
  while (log.begin < log.end && now - log.at(log.begin).at >= commit_age)
    commit_until(log.begin + 1);
}

void commit_all_records() { commit_until(journal().end); }

std::string lose_power(PowerLoss loss) {
  auto& log = journal();
  commit_aged_records(loss.at);
  const long open = log.end - log.begin;
  long kept = loss.random.next() % (open + 1);
  if (loss.fate == PowerLossFate::kept || loss.fate == PowerLossFate::zeroed) kept = open;
  if (loss.fate == PowerLossFate::lost) kept = 0;
  commit_until(log.begin + kept);

  std::vector<std::string> losses;
  std::vector<UndoneCut> cuts;
  while (log.end > log.begin) {
    const auto& record = log.at(--log.end);
    if (record.name[0] != '\0') {
      if (record.target->find(record.name.data())) add_once(losses, record.name.data());
      record.target->set_entry(record.name.data(), record.previous);
    }
    if (record.is_cut) cuts.push_back({record.target, record.size});
    release_record(record);
  }
  settle_tree(volume_roots(), loss, cuts, losses);
  return first_few(losses);
}

}  // namespace logquake::loader
