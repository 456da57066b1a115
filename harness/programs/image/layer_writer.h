// Applies the entries of one tar file to a folder, as an OCI layer with its whiteouts.
#pragma once

#include <filesystem>
#include <set>
#include <string>
#include <utility>

#include "harness/programs/image/image_limits.h"
#include "harness/programs/image/tar_reader.h"

namespace logquake::scenario {

/// Follows links as if `root` were /, and so changes nothing outside it. No other process may change `root` meanwhile.
class LayerWriter {
 public:
  LayerWriter(std::filesystem::path root, ImageLimits& limits)
      : root_(std::move(root)), limits_(limits) {}

  /// Drops owners, set-id bits, devices and named pipes. Errors: corrupt, no_space, io_error.
  Status add(const TarEntry& entry);

 private:
  /// Only the last name of the result can be a link.
  Result<std::filesystem::path> place_of(const std::string& name) const;
  Status apply(const TarEntry& entry, const std::filesystem::path& place);
  Status make_folders(const std::filesystem::path& folder);
  Status add_hard_link(const TarEntry& entry, const std::filesystem::path& place) const;
  void remove_from_lower_layers(const std::filesystem::path& place) const;

  std::filesystem::path root_;
  ImageLimits& limits_;
  std::set<std::string> written_{root_.string()};  // by this layer, with the folders above
};

}  // namespace logquake::scenario
