#include "harness/programs/image/image_layout.h"

#include <algorithm>
#include <cstddef>
#include <fstream>
#include <iterator>
#include <optional>
#include <set>
#include <string_view>
#include <utility>

#include "harness/programs/image/image_json.h"
#include "harness/programs/image/rooted_path.h"
#include "harness/programs/image/sha256.h"
#include "sim/base/format.h"
#include "sim/base/json_text.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view supported_platform = "linux/amd64";

std::optional<fs::path> file_of_layout(const ImageLayout& layout, const std::string& name) {
  if (name.starts_with('/') || name.find("..") != std::string::npos) return std::nullopt;
  const auto path = layout.is_extracted ? path_in_root(layout.folder, name) : layout.folder / name;
  std::error_code ignored;
  return path && fs::is_regular_file(*path, ignored) ? path : std::nullopt;
}

// Tools write "blobs/sha256/HEX", "sha256:HEX" or "HEX.json". Empty for other names.
std::string_view digest_in_name(std::string_view name) {
  for (const std::string_view prefix : {"blobs/sha256/", "sha256:"}) {
    if (name.starts_with(prefix)) return name.substr(prefix.size());
  }
  constexpr std::size_t digits = 64;
  return name.find_first_not_of("0123456789abcdef") == digits && name.substr(digits) == ".json"
             ? name.substr(0, digits)
             : "";
}

std::string blob_name(const nlohmann::json& descriptor) {
  auto digest = image_value(descriptor, "digest");
  std::ranges::replace(digest, ':', '/');
  return "blobs/" + digest;
}

// The name goes into a command that users paste.
std::string plain_image_name(const std::string& name) {
  constexpr auto allowed = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-/:@";
  return name.empty() || name.find_first_not_of(allowed) != std::string::npos ? "NAME" : name;
}

// Its functions throw json::exception for a malformed file.
class ManifestSearch {
 public:
  explicit ManifestSearch(const ImageLayout& layout) : layout_(layout) {}

  Status add_docker_manifests() {
    using Texts = std::vector<std::string>;
    const auto text = text_of("manifest.json");
    if (!text) return text.error();
    for (const auto& image : parsed_json<nlohmann::json>(*text)) {
      const auto tags = image_value<Texts>(image, "RepoTags");
      auto added = add_image(tags.empty() ? "" : tags.front(), image_value<Texts>(image, "Layers"),
                             image.at("Config").get<std::string>());
      if (!added) return added;
    }
    return {};
  }

  /// The file is an index or a manifest.
  Status add_oci(const std::string& file, const std::string& name) {
    const auto text = text_of(file);
    if (!text) return text.error();
    const auto json = parsed_json<nlohmann::json>(*text);
    if (json.contains("config")) {
      std::vector<std::string> layers;
      for (const auto& layer : image_field(json, "layers")) layers.push_back(blob_name(layer));
      return add_image(name, std::move(layers), blob_name(json.at("config")));
    }
    for (const auto& each : image_field(json, "manifests")) {
      auto own_name = name;
      for (const char* key : {"io.containerd.image.name", "org.opencontainers.image.ref.name"}) {
        if (own_name.empty()) own_name = image_value(image_field(each, "annotations"), key);
      }
      // An index lists all platforms of the registry, but only those that were pulled are saved.
      if (each.contains("platform") && !file_of_layout(layout_, blob_name(each))) continue;
      const auto architecture = image_value(image_field(each, "platform"), "architecture");
      const bool is_needed = architecture.empty() || architecture == "amd64";
      if (auto added = add_oci(blob_name(each), own_name); !added && is_needed) return added;
    }
    return {};
  }

  bool has_found() const { return !usable_.empty(); }

  Result<ImageManifest> only_image() const {
    if (usable_.size() == 1) return usable_.front();
    if (usable_.size() > 1) {
      std::vector<std::string> names;
      for (const auto& image : usable_)
        names.push_back(image.name.empty() ? "one without a name" : image.name);
      return Error{
          ErrorCode::invalid_argument,
          format("it holds {} images ({}): save only one, as in `docker save -o image.tar {}`",
                 names.size(), joined(names), plain_image_name(usable_.front().name))};
    }
    if (other_platforms_.empty()) return Error{ErrorCode::corrupt, "it lists no image"};
    return Error{ErrorCode::invalid_argument,
                 format("it is for {0}, and programs must be for {1}: build or pull it with "
                        "`--platform {1}`, then run `docker save -o image.tar {2}`",
                        joined({other_platforms_.begin(), other_platforms_.end()}),
                        supported_platform, plain_image_name(other_name_))};
  }

 private:
  Result<std::string> text_of(const std::string& name) {
    // Chosen: real ones have a few KiB, and an index has a few dozen entries.
    constexpr std::size_t max_bytes = 4 << 20;
    constexpr int max_files = 256;
    if (++files_read_ > max_files)
      return Error{ErrorCode::corrupt,
                   format("it has more than {} manifests and configurations", max_files)};
    if (const auto file = file_of_layout(layout_, name); file && fs::file_size(*file) > max_bytes)
      return Error{ErrorCode::corrupt, format("{} is larger than {} MiB", name, max_bytes >> 20)};
    const auto path = layout_.verified_file(name, {});
    if (!path) return path.error();
    std::ifstream file(*path, std::ios::binary);
    return std::string(std::istreambuf_iterator<char>(file), {});
  }

  Status add_image(const std::string& name, std::vector<std::string> layers,
                   const std::string& config_file) {
    const auto text = text_of(config_file);
    if (!text) return text.error();
    const auto config = parse_image_config(*text);
    if (!config) return config.error();
    // Attestations and signatures have the form of an image.
    if (config->platform == "unknown/unknown" || config->platform == "/") return {};
    if (config->platform != supported_platform) {
      other_platforms_.insert(config->platform);
      other_name_ = name;
    } else if (layers.size() != config->diff_ids.size()) {
      return Error{ErrorCode::corrupt,
                   format("its manifest has {} layers, and its configuration {}", layers.size(),
                          config->diff_ids.size())};
    } else if (std::ranges::count(usable_, *text, &ImageManifest::config_text) == 0) {
      usable_.push_back({name, *text, *config, std::move(layers)});
    }
    return {};
  }

  const ImageLayout& layout_;
  std::vector<ImageManifest> usable_;
  std::set<std::string> other_platforms_;
  std::string other_name_;
  int files_read_ = 0;
};

}  // namespace

Result<ImageManifest> ImageLayout::manifest() const {
  const bool is_docker = file_of_layout(*this, "manifest.json").has_value();
  const bool is_oci = file_of_layout(*this, "index.json").has_value();
  if (!is_docker && !is_oci)
    return Error{ErrorCode::invalid_argument,
                 "it has neither manifest.json nor index.json: make it with `docker save -o "
                 "image.tar NAME`, not with `docker export`"};
  try {
    ManifestSearch search(*this);
    auto status = is_docker ? search.add_docker_manifests() : Status();
    // Where both exist, only the index can have further platforms.
    if (status && is_oci && !search.has_found()) status = search.add_oci("index.json", "");
    if (!status) return status.error();
    return search.only_image();
  } catch (const nlohmann::json::exception&) {
    return Error{ErrorCode::corrupt, "its index or manifest is not the JSON of an image"};
  }
}

Result<fs::path> ImageLayout::verified_file(const std::string& name, ImageLimits limits) const {
  const auto expected = digest_in_name(name);
  if (name.starts_with("blobs/") && expected.empty())
    return Error{ErrorCode::corrupt, format("{} has no SHA-256 digest", name)};
  const auto path = file_of_layout(*this, name);
  if (!path) return Error{ErrorCode::corrupt, format("{} is missing", name)};
  std::ifstream file(*path, std::ios::binary);
  if (!file) return Error{ErrorCode::corrupt, format("{} is not readable", name)};
  if (auto fits = limits.count_file(static_cast<std::int64_t>(fs::file_size(*path))); !fits)
    return fits.error();
  if (expected.empty()) return *path;
  Sha256 digest;
  for (std::string part(1 << 17, '\0'); file.read(part.data(), std::ssize(part)).gcount() > 0;)
    digest.add({part.data(), static_cast<std::size_t>(file.gcount())});
  if (digest.finish() == expected) return *path;
  return Error{ErrorCode::corrupt, format("{} does not match its digest", name)};
}

}  // namespace logquake::scenario
