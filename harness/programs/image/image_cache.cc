// The cache has these entries:
//   by-id/ID/         config.json and root/, complete once it has this name; ID is the first's digest
//   by-source/STAMP   a link to the image that a verified archive holds
//   partial/          belongs to the process that has locked the file `lock`
#include "harness/programs/image/image_cache.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstddef>
#include <cstring>
#include <fstream>
#include <functional>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "harness/programs/image/image_layout.h"
#include "harness/programs/image/layer_writer.h"
#include "harness/programs/image/sha256.h"
#include "harness/programs/loader_child.h"
#include "harness/programs/user_cache.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

Error cache_error(const fs::path& path, int number) {
  return {ErrorCode::io_error, format("cannot use {}: {}", path.string(), std::strerror(number))};
}

std::string save_command(const fs::path& source) {
  std::error_code ignored;
  const bool can_replace =
      !fs::is_directory(source, ignored) && source.string().find('\'') == std::string::npos;
  return format("`docker save -o '{}' NAME`", can_replace ? source.string() : "image.tar");
}

Result<fs::path> image_cache_folder() {
  for (const auto& folder : cache_folders()) {
    if (make_private_folder(folder) && make_private_folder(folder / "images"))
      return fs::canonical(folder / "images");
  }
  return Error{ErrorCode::io_error, "no cache folder is private and writable: set XDG_CACHE_HOME"};
}

// Changes when the source does, and costs no reading.
std::string source_stamp(const fs::path& source) {
  std::set<fs::path> files{source, source / "index.json", source / "manifest.json"};
  std::error_code no_layout;
  for (const auto& blob : fs::directory_iterator(source / "blobs/sha256", no_layout))
    files.insert(blob.path());
  Sha256 stamp;
  for (const auto& file : files) {
    if (struct stat status{}; ::stat(file.c_str(), &status) == 0)
      stamp.add(format("{} {} {} {} {}.{}\n", file.string(), status.st_ino, status.st_size,
                       status.st_mtim.tv_sec, status.st_ctim.tv_sec, status.st_ctim.tv_nsec));
  }
  return stamp.finish();
}

// Also marks it as used.
std::optional<UnpackedImage> cached_image(const fs::path& folder) {
  ::utimensat(AT_FDCWD, folder.c_str(), nullptr, 0);
  std::error_code missing;
  const auto root = fs::canonical(folder / "root", missing);
  if (missing) return std::nullopt;
  std::ifstream file(folder / "config.json");
  const auto config = parse_image_config(std::string(std::istreambuf_iterator<char>(file), {}));
  return config ? std::optional(UnpackedImage{root, *config}) : std::nullopt;
}

// Each build of a service is a new image, so the cache would grow without end.
void evict_unused_images(const fs::path& cache) {
  const auto oldest = fs::file_time_type::clock::now() - std::chrono::days(7);
  for (const auto& image : fs::directory_iterator(cache / "by-id")) {
    if (image.last_write_time() >= oldest) continue;
    fs::rename(image, cache / "partial/evicted");
    fs::remove_all(cache / "partial/evicted");
  }
  for (const auto& link : fs::directory_iterator(cache / "by-source")) {
    if (!fs::exists(link.path())) fs::remove(link);
  }
}

Result<ImageLayout> layout_of_source(const fs::path& source, const fs::path& folder,
                                     ImageLimits limits) {
  if (fs::is_directory(source)) return ImageLayout{source};
  if (auto fits = ImageLimits(limits).count_file(static_cast<std::int64_t>(fs::file_size(source)));
      !fits)
    return fits.error();
  fs::create_directory(folder);
  LayerWriter writer(folder, limits);
  const auto read = read_tar(source, {[&limits](std::string_view bytes) {
                                        return limits.count_decompressed(std::ssize(bytes));
                                      },
                                      std::bind_front(&LayerWriter::add, &writer)});
  if (!read) return read.error();
  return ImageLayout{folder, true};
}

// Without a root, it only verifies.
Status unpack_layers(const ImageLayout& layout, const ImageManifest& manifest, const fs::path& root,
                     ImageLimits limits) {
  for (std::size_t index = 0; index < manifest.layers.size(); ++index) {
    const auto file = layout.verified_file(manifest.layers[index], limits);
    if (!file) return file.error();
    Sha256 digest;
    LayerWriter writer(root, limits);
    const auto on_bytes = [&](std::string_view bytes) {
      digest.add(bytes);
      return limits.count_decompressed(std::ssize(bytes));
    };
    const auto on_entry = [&](const TarEntry& entry) {
      return root.empty() ? Status() : writer.add(entry);
    };
    auto read = read_tar(*file, {on_bytes, on_entry});
    if (read.is(ErrorCode::corrupt))
      return Error{ErrorCode::corrupt, format("layer {}: {}", index + 1, read.error().message)};
    if (!read) return read;
    if ("sha256:" + digest.finish() != manifest.config.diff_ids[index])
      return Error{ErrorCode::corrupt, format("layer {} does not match its digest", index + 1)};
  }
  return {};
}

// Returns the image's id.
Result<std::string> add_to_image_cache(const fs::path& source, const fs::path& cache,
                                       const LoaderFd& lock) {
  const auto limits = ImageLimits::of_environment();
  if (!limits) return limits.error();
  const auto layout = layout_of_source(source, cache / "partial/archive", *limits);
  if (!layout) return layout.error();
  const auto manifest = layout->manifest();
  if (!manifest) return manifest.error();
  const auto id = Sha256().add(manifest->config_text).finish();
  const bool is_known = cached_image(cache / "by-id" / id).has_value();
  const auto fresh = cache / "partial/image";
  fs::create_directories(fresh / "root");
  fs::permissions(fresh / "root", static_cast<fs::perms>(0755));
  if (auto done =
          unpack_layers(*layout, *manifest, is_known ? fs::path() : fresh / "root", *limits);
      !done)
    return done.error();
  if (is_known) return id;
  fs::remove_all(cache / "partial/archive");
  if (!(std::ofstream(fresh / "config.json") << manifest->config_text << std::flush))
    return cache_error(fresh, errno);
  // A power loss must not leave an image with empty files.
  ::syncfs(lock.get());
  fs::remove_all(cache / "by-id" / id);
  fs::rename(fresh, cache / "by-id" / id);
  return id;
}

// Throws filesystem_error.
Result<UnpackedImage> find_or_unpack_image(const fs::path& source) {
  if (!fs::is_regular_file(source) && !fs::is_directory(source))
    return Error{
        ErrorCode::not_found,
        format("it is no file or folder: correct the path, or run {}", save_command(source))};
  const auto cache = image_cache_folder();
  if (!cache) return cache.error();
  const auto link = *cache / "by-source" / source_stamp(source);
  if (auto image = cached_image(link)) return *image;

  const LoaderFd lock(::open((*cache / "lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  while (lock.get() < 0 || ::flock(lock.get(), LOCK_EX) != 0) {
    if (lock.get() < 0 || errno != EINTR) return cache_error(*cache / "lock", errno);
  }
  if (auto image = cached_image(link)) return *image;
  fs::remove_all(*cache / "partial");  // of a process that was killed
  for (const char* folder : {"by-id", "by-source", "partial"})
    fs::create_directory(*cache / folder);
  evict_unused_images(*cache);
  const auto id = add_to_image_cache(source, *cache, lock);
  fs::remove_all(*cache / "partial");
  if (!id) return id.error();
  fs::remove(link);
  fs::create_symlink("../by-id/" + *id, link);
  if (auto image = cached_image(link)) return *image;
  return cache_error(link, ENOENT);
}

}  // namespace

Result<UnpackedImage> unpacked_image(const fs::path& source) {
  Error error;
  try {
    auto image = find_or_unpack_image(source);
    if (image) return image;
    error = image.error();
  } catch (const fs::filesystem_error& thrown) {
    error = cache_error(thrown.path1(), thrown.code().value());
  }
  if (error.code == ErrorCode::corrupt)
    error.message =
        format("it is damaged ({}): save it again, with {}", error.message, save_command(source));
  return Error{error.code, format("image {}: {}", source.string(), error.message)};
}

}  // namespace logquake::scenario
