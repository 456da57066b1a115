#include "harness/programs/image/layer_writer.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstdint>
#include <cstring>
#include <fstream>
#include <iterator>
#include <string_view>
#include <vector>

#include "harness/programs/image/rooted_path.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view whiteout_prefix = ".wh.";
constexpr std::string_view opaque_marker = ".wh..wh..opq";

bool is_real_folder(const fs::path& path) { return fs::is_directory(fs::symlink_status(path)); }

Error bad_entry(std::string_view name, std::string_view why) {
  return {ErrorCode::corrupt, format("\"{}\" {}", name.substr(0, 200), why)};
}

Error write_error(const fs::path& place, int number) {
  return {ErrorCode::io_error,
          format("cannot write {}: {}", place.string().substr(0, 400), std::strerror(number))};
}

// The user must be able to read everything, and to delete the cache.
void set_entry_mode(const TarEntry& entry, const fs::path& place) {
  const bool is_executable = (entry.mode & 0111) != 0;
  const unsigned for_file = is_executable ? 0500 : 0400;
  const unsigned needed = entry.kind == TarEntry::Kind::folder ? 0700 : for_file;
  fs::permissions(place, static_cast<fs::perms>((entry.mode & 01777) | needed));
}

// Programs see this time, and Python checks its bytecode against it.
Status set_entry_time(const TarEntry& entry, const fs::path& place) {
  const std::array<timespec, 2> times{{{0, UTIME_OMIT}, {entry.modified, 0}}};
  if (::utimensat(AT_FDCWD, place.c_str(), times.data(), AT_SYMLINK_NOFOLLOW) == 0) return {};
  return write_error(place, errno);
}

Status write_entry_file(const TarEntry& entry, const fs::path& place) {
  std::ofstream file(place, std::ios::binary);
  for (auto left = entry.size; file;) {
    const auto part = entry.read();
    if (!part) return part.error();
    if (part->empty()) break;
    left -= std::ssize(*part);
    if (left < 0) return bad_entry(entry.path, "is longer than its header says");
    // Zeros stay holes, which take no room.
    if (part->find_first_not_of('\0') == std::string_view::npos)
      file.seekp(std::ssize(*part), std::ios::cur);
    else
      file.write(part->data(), std::ssize(*part));
  }
  file.close();
  if (!file) return write_error(place, errno);
  fs::resize_file(place, static_cast<std::uintmax_t>(entry.size));
  set_entry_mode(entry, place);
  return set_entry_time(entry, place);
}

}  // namespace

Status LayerWriter::add(const TarEntry& entry) {
  if (auto counted = limits_.count_file(entry.size); !counted) return counted;
  const auto place = place_of(entry.path);
  if (!place) return place.error();
  if (*place == root_)
    return entry.kind == TarEntry::Kind::folder ? Status()
                                                : bad_entry(entry.path, "replaces the root folder");
  try {
    return apply(entry, *place);
  } catch (const fs::filesystem_error& error) {
    return write_error(*place, error.code().value());
  }
}

Result<fs::path> LayerWriter::place_of(const std::string& name) const {
  constexpr int max_depth = 256;  // deleting a tree takes a descriptor for each level
  auto path = fs::path(name).relative_path().lexically_normal();
  if (!path.has_filename()) path = path.parent_path();
  if (path.empty() || path == ".") return root_;
  if (*path.begin() == "..") return bad_entry(name, "leads out of the image");
  const auto is_deep = [](const fs::path& each) {
    return std::distance(each.begin(), each.end()) > max_depth;
  };
  const auto parent = is_deep(path) ? std::nullopt : path_in_root(root_, path.parent_path());
  if (!parent || is_deep(*parent)) return bad_entry(name, "is below too many links or folders");
  return *parent / path.filename();
}

Status LayerWriter::apply(const TarEntry& entry, const fs::path& place) {
  using enum TarEntry::Kind;
  const auto parent = place.parent_path();
  const auto name = place.filename().string();
  if (name.starts_with(whiteout_prefix) && name != opaque_marker) {
    const auto hidden = name.substr(whiteout_prefix.size());
    if (hidden.empty() || hidden == "." || hidden == "..")
      return bad_entry(entry.path, "is a whiteout that names no file");
    if (is_real_folder(parent)) remove_from_lower_layers(parent / hidden);
    return {};
  }
  if (auto made = make_folders(parent); !made) return made;
  if (name == opaque_marker) {
    remove_from_lower_layers(parent);
    return {};
  }
  written_.insert(place);
  if (entry.kind == hard_link) return add_hard_link(entry, place);
  // Writing into what is there would follow its link, or change its other names.
  if (entry.kind != folder || !is_real_folder(place)) fs::remove_all(place);
  if (entry.kind == file) return write_entry_file(entry, place);
  if (entry.kind == symbolic_link) {
    fs::create_symlink(entry.target, place);
    return set_entry_time(entry, place);
  }
  if (entry.kind == folder) {
    fs::create_directory(place);
    set_entry_mode(entry, place);
  }
  return {};
}

Status LayerWriter::make_folders(const fs::path& folder) {
  const bool exists = is_real_folder(folder);
  if (folder == root_ || (exists && written_.contains(folder))) return {};
  if (auto made = make_folders(folder.parent_path()); !made) return made;
  written_.insert(folder);
  if (exists) return {};
  fs::remove(folder);
  fs::create_directory(folder);
  fs::permissions(folder, static_cast<fs::perms>(0755));
  return limits_.count_file(0);
}

Status LayerWriter::add_hard_link(const TarEntry& entry, const fs::path& place) const {
  const auto target = place_of(entry.target);
  if (!target) return target.error();
  if (*target == place) return {};
  fs::remove_all(place);
  if (!fs::exists(fs::symlink_status(*target)) || is_real_folder(*target))
    return bad_entry(entry.path, "is a hard link to no file of the image");
  if (::linkat(AT_FDCWD, target->c_str(), AT_FDCWD, place.c_str(), 0) == 0) return {};
  return write_error(place, errno);
}

// A whiteout may come after the files that its own layer puts at that path.
void LayerWriter::remove_from_lower_layers(const fs::path& place) const {
  if (!written_.contains(place)) {
    fs::remove_all(place);
  } else if (is_real_folder(place)) {
    const std::vector<fs::path> children(fs::directory_iterator(place), fs::directory_iterator{});
    for (const auto& child : children) remove_from_lower_layers(child);
  }
}

}  // namespace logquake::scenario
