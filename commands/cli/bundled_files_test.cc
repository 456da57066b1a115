#include "commands/cli/bundled_files.h"

#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <string>

#include "commands/cli/command_line_testing.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario::bundled_files_test {
namespace {

namespace fs = std::filesystem;

class BundledFiles : public ::testing::Test {
 protected:
  BundledFiles() {
    fs::create_directories(folder_ / "source/library");
    std::ofstream(folder_ / "source/library/a.toml") << std::string(512, 'a');
    std::ofstream(folder_ / "source/b.md") << "b";
    const auto command =
        "cd " + (folder_ / "source").string() + " && tar cf ../all.tar library b.md";
    EXPECT_EQ(std::system(command.c_str()), 0);  // NOLINT(cert-env33-c): the test's own command
    tar_ = testing::content_of(folder_ / "all.tar");
  }

  sim::testing::ScratchFolder scratch_{"bundled-files"};
  fs::path folder_ = scratch_.path();
  std::string tar_;
};

TEST_F(BundledFiles, AreRestoredIfMissingOrEmptyAndOtherwiseLeftAlone) {
  const auto root = unpack_bundle(tar_, {folder_ / "cache"}).value();
  std::ofstream(root / "b.md") << "edited";
  fs::resize_file(root / "library/a.toml", 0);

  EXPECT_EQ(unpack_bundle(tar_, {folder_ / "cache"}).value(), root);

  EXPECT_EQ(testing::content_of(root / "library/a.toml"), std::string(512, 'a'));
  EXPECT_EQ(testing::content_of(root / "b.md"), "edited");
}

TEST_F(BundledFiles, GoIntoNoFolderThatOthersControl) {
  fs::create_directory(folder_ / "open");
  fs::permissions(folder_ / "open", fs::perms::all);
  fs::create_directory_symlink(folder_ / "source", folder_ / "link");
  std::vector folders{folder_ / "open", folder_ / "link", folder_ / "all.tar/below-a-file"};

  EXPECT_NE(unpack_bundle(tar_, folders).error().message.find("/open, "), std::string::npos);
  folders.push_back(folder_ / "own");
  EXPECT_EQ(unpack_bundle(tar_, folders).value().parent_path(), folder_ / "own");
}

}  // namespace
}  // namespace logquake::scenario::bundled_files_test
