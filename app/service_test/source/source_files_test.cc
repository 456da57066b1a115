#include "app/service_test/source/source_files.h"

#include <gtest/gtest.h>

#include <fstream>

#include "scenarios/effects/plan/effects_file.h"

namespace logquake::scenario::service_test {
namespace {

TEST(SourceFiles, FindTheProgramsOwnFileAndNoLibrarys) {
  namespace fs = std::filesystem;
  const auto root = fs::path(testing::TempDir()) / "logquake-source-files";
  for (const auto* name : {"api/src/shop/Main.java", "worker/src/shop/Main.java", "worker/app.py",
                           "worker/node_modules/pg/index.js", "go/server.go", "go/go.mod"}) {
    fs::create_directories((root / name).parent_path());
    std::ofstream(root / name) << "module example.com/shop\n";
  }
  Value program;
  program.set("directory", Value::of_text(root / "worker"));
  effects::inner_table(program, "mounts").set("/app", Value::of_text(root / "worker"));
  SourceFiles files(root, program);
  for (const auto& [frame, expected] : std::vector<std::pair<std::string, std::string>>{
           {"shop/Main.java", "worker/src/shop/Main.java"},
           {"/app/app.py", "worker/app.py"},
           {"/venv/lib/site-packages/app.py", "worker/app.py"},
           {"example.com/shop/server.go", "go/server.go"},
           {"/builder/server.go", "go/server.go"},
           {"org/library/Main.java", ""},
           {"/app/node_modules/pg/index.js", ""},
           {"net/http/server.go", ""},
           {"/usr/local/go/src/net/http/server.go", ""},
           {"/root/go/pkg/mod/github.com/a/b@v1.0.0/server.go", ""}}) {
    const auto found = files.own_frame({frame + ":1"});
    EXPECT_EQ(found ? fs::path(found->file).lexically_relative(root).string() : "", expected)
        << frame;
  }
  EXPECT_EQ(files.own_frame({"/app/app.py:3", "/usr/lib/x.py:1", "/app/app.py:9"})->caller,
            (root / "worker/app.py:9").string());
  EXPECT_EQ(code_around({root / "go/go.mod", 1}),
            std::vector<std::string>{"   1  module example.com/shop"});
  fs::remove_all(root);
}

}  // namespace
}  // namespace logquake::scenario::service_test
