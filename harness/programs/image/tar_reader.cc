#include "harness/programs/image/tar_reader.h"

#include <archive.h>
#include <archive_entry.h>
#include <unistd.h>

#include <cerrno>
#include <cstddef>
#include <cstring>
#include <memory>

#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

TarEntry::Kind kind_of_header(archive_entry* header) {
  if (archive_entry_hardlink(header) != nullptr) return TarEntry::Kind::hard_link;
  const auto type = archive_entry_filetype(header);
  if (type == AE_IFREG) return TarEntry::Kind::file;
  if (type == AE_IFDIR) return TarEntry::Kind::folder;
  return type == AE_IFLNK ? TarEntry::Kind::symbolic_link : TarEntry::Kind::special;
}

// One handle decompresses and another parses, because a layer's digest is of the bytes between the two.
class TarReading {
 public:
  explicit TarReading(const TarVisitor& visitor) : visitor_(visitor) {
    // Further formats would need further libraries in the static program.
    archive_read_support_filter_gzip(stream_.get());
    archive_read_support_filter_zstd(stream_.get());
    archive_read_support_format_raw(stream_.get());
    archive_read_support_format_empty(stream_.get());
    archive_read_support_format_tar(tar_.get());
  }

  Status read(const std::filesystem::path& file) {
    if (archive_read_open_filename(stream_.get(), file.c_str(), part_bytes) != ARCHIVE_OK)
      return error_of(stream_);
    archive_entry* header = nullptr;
    const int found = archive_read_next_header(stream_.get(), &header);
    if (found == ARCHIVE_EOF) return {};
    if (found != ARCHIVE_OK) return error_of(stream_);
    const auto supply = [](archive*, void* self, const void** bytes) {
      auto& reading = *static_cast<TarReading*>(self);
      *bytes = reading.decompressed_.data();
      return reading.decompress_part();
    };
    if (archive_read_open(tar_.get(), this, nullptr, supply, nullptr) != ARCHIVE_OK) {
      if (!stream_status_) return stream_status_;
      return Error{ErrorCode::corrupt,
                   "expected a tar file, plain or compressed with gzip or zstd"};
    }
    for (int code = 0; (code = archive_read_next_header(tar_.get(), &header)) != ARCHIVE_EOF;) {
      // A name that is not ASCII gets a warning in the C locale, and keeps its bytes.
      if (code != ARCHIVE_OK && code != ARCHIVE_WARN) return error_of(tar_);
      if (auto visited = visitor_.on_entry(entry_of(header)); !visited) return visited;
    }
    while (decompress_part() > 0) continue;
    return stream_status_;
  }

 private:
  using Handle = std::unique_ptr<archive, int (*)(archive*)>;
  static constexpr std::size_t part_bytes = 1 << 17;

  static std::string text_of(const char* text) { return text == nullptr ? "" : text; }

  la_ssize_t decompress_part() {
    if (!stream_status_) return -1;
    const auto count = archive_read_data(stream_.get(), decompressed_.data(), part_bytes);
    stream_status_ =
        count < 0 ? Status(error_of(stream_))
                  : visitor_.on_bytes({decompressed_.data(), static_cast<std::size_t>(count)});
    return stream_status_ ? count : -1;
  }

  TarEntry entry_of(archive_entry* header) {
    const auto kind = kind_of_header(header);
    return {.kind = kind,
            .path = text_of(archive_entry_pathname(header)),
            .target = text_of(kind == TarEntry::Kind::hard_link ? archive_entry_hardlink(header)
                                                                : archive_entry_symlink(header)),
            .mode = archive_entry_perm(header),
            .modified = archive_entry_mtime(header),
            .size = archive_entry_size(header),
            .read = [this] { return read_contents(); }};
  }

  Result<std::string_view> read_contents() {
    const auto count = archive_read_data(tar_.get(), contents_.data(), part_bytes);
    if (count < 0) return error_of(tar_);
    return std::string_view(contents_.data(), static_cast<std::size_t>(count));
  }

  Error error_of(const Handle& handle) const {
    if (!stream_status_) return stream_status_.error();
    const auto text = text_of(archive_error_string(handle.get()));
    return {ErrorCode::corrupt, text.empty() ? "it ends too early" : text};
  }

  const TarVisitor& visitor_;
  Status stream_status_;
  std::string decompressed_ = std::string(part_bytes, '\0');
  std::string contents_ = std::string(part_bytes, '\0');
  Handle stream_{archive_read_new(), archive_read_free};
  Handle tar_{archive_read_new(), archive_read_free};
};

}  // namespace

Status read_tar(const std::filesystem::path& file, const TarVisitor& visitor) {
  if (::access(file.c_str(), R_OK) != 0)
    return Error{ErrorCode::io_error, format("cannot read it: {}", std::strerror(errno))};
  return TarReading(visitor).read(file);
}

}  // namespace logquake::scenario
