#include "harness/programs/command.h"

#include <elf.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "harness/programs/image/rooted_path.h"
#include "harness/programs/version_shims.h"
#include "sim/base/format.h"

namespace logquake::scenario {
namespace {

namespace fs = std::filesystem;

constexpr auto standard_path = "/usr/local/bin:/usr/bin:/bin";

struct Launcher {
  std::string_view names;  // with a space on both sides of each
  std::string_view why;
};

constexpr auto launchers = std::to_array<Launcher>({
    {" mvn mvnw gradle gradlew sbt ",
     R"(would build the program at each start: build the jar first, and write ["java", "-jar", "app.jar"])"},
    {" go cargo ", R"(would build the program at each start: build it first, and write ["./app"])"},
    {" docker podman sudo ",
     R"(needs privileges that a simulated program lacks: write its command, as in ["python3", "app.py"])"},
});

Error bad_command(std::string message) { return {ErrorCode::invalid_argument, std::move(message)}; }

bool is_named_in(std::string_view names, const fs::path& file) {
  return names.find(" " + file.filename().string() + " ") != std::string_view::npos;
}

bool is_executable_file(const fs::path& file) {
  std::error_code ignored;
  return fs::is_regular_file(file, ignored) && ::access(file.c_str(), R_OK | X_OK) == 0;
}

fs::path working_directory(const ProgramLaunch& launch) {
  return launch.workdir.empty() ? launch.directory : launch.workdir;
}

fs::path behind_mounts(const fs::path& path, const ProgramLaunch& launch) {
  auto found = path;
  for (const auto& [target, source] : launch.mounts) {
    const auto below = path.lexically_normal().lexically_relative(target);
    if (below == ".")
      found = source;
    else if (!below.empty() && *below.begin() != "..")
      found = source / below;
  }
  return found;
}

// Where this computer has the file that the program sees at that path.
fs::path on_host(const fs::path& path, const ProgramLaunch& launch) {
  const auto host_path_of = [&launch](const fs::path& inside) {
    return behind_mounts(inside, launch);
  };
  if (launch.image.empty()) return host_path_of(path);
  const auto real = without_links(path, host_path_of);
  return real ? host_path_of(*real) : fs::path();
}

// An image has the settings of its own shims, so those simply run.
bool has_host_shims(const fs::path& directory, const ProgramLaunch& launch) {
  return launch.image.empty() && is_shim_directory(directory);
}

std::vector<fs::path> search_directories(const ProgramLaunch& launch) {
  const char* path = launch.environment.contains("PATH") ? launch.environment.at("PATH").c_str()
                                                         : std::getenv("PATH");
  std::istringstream entries(path ? path : standard_path);
  std::vector<fs::path> directories;
  for (std::string entry; std::getline(entries, entry, ':');) {
    const auto directory = working_directory(launch) / entry;
    const auto real = has_host_shims(directory, launch)
                          ? directories_behind(directory, launch.directory)
                          : std::vector{directory};
    directories.insert(directories.end(), real.begin(), real.end());
  }
  return directories;
}

Result<fs::path> find_in(const std::vector<fs::path>& directories, const std::string& name,
                         const ProgramLaunch& launch) {
  for (const auto& directory : directories) {
    if (is_executable_file(on_host(directory / name, launch))) return directory / name;
  }
  std::error_code ignored;
  std::string advice = "install it, or give its path";
  if (name.find(' ') != std::string::npos) advice = "write each argument as a string of its own";
  if (fs::is_regular_file(on_host(working_directory(launch) / name, launch), ignored))
    advice = format("write \"./{}\", or put its interpreter first", name);
  return bad_command(format("\"{}\" is not in {}PATH: {}", name,
                            launch.image.empty() ? "" : "the image's ", advice));
}

Result<fs::path> find_executable(const std::string& name, const ProgramLaunch& launch) {
  if (name.ends_with(".jar"))
    return bad_command(format(R"(a jar needs the JVM: write ["java", "-jar", "{}"])", name));
  if (name.find('/') == std::string::npos) return find_in(search_directories(launch), name, launch);
  // Links stay unresolved, because Python finds its venv by this path.
  const auto file = working_directory(launch) / (name.starts_with("./") ? name.substr(2) : name);
  std::error_code ignored;
  const bool exists = fs::exists(on_host(file, launch), ignored);
  if (!exists && !launch.image.empty())
    return bad_command(
        format("{} is not in the image: correct the path, or add it with `mounts`", file.string()));
  if (!exists)
    return bad_command(
        format("{} does not exist: build it first, or correct the path", file.string()));
  if (!is_executable_file(on_host(file, launch)))
    return bad_command(format(
        "{} is not executable: run chmod +x on it, or put its interpreter first", file.string()));
  if (has_host_shims(file.parent_path(), launch))
    return find_in(directories_behind(file.parent_path(), launch.directory), file.filename(),
                   launch);
  return file;
}

// The words that go before a script's path. Empty for an executable.
Result<std::vector<std::string>> interpreter_words(const fs::path& inside,
                                                   const ProgramLaunch& launch) {
  const auto real = on_host(inside, launch);
  const auto& file = launch.image.empty() ? real : inside;  // as the user knows it
  std::string head(256, '\0');
  std::ifstream(real).read(head.data(), std::ssize(head));
  if (head.starts_with("\177ELF")) {
    if (head[EI_CLASS] == ELFCLASS64 && head[offsetof(Elf64_Ehdr, e_machine)] == EM_X86_64)
      return std::vector<std::string>();
    return bad_command(format("{} is not built for x86-64", file.string()));
  }
  std::istringstream line(head.substr(2, std::min(head.find('\n'), head.find('\0')) - 2));
  std::vector<std::string> words;
  for (std::string word; line >> word;) words.push_back(word);
  if (!head.starts_with("#!") || words.empty())
    return bad_command(format(
        "{} is neither a Linux executable nor a script with a #! line: put its interpreter first",
        file.string()));
  return words;
}

// Drops an `env` that only searches PATH.
void drop_plain_env(std::vector<std::string>& words) {
  if (fs::path(words.front()).filename() != "env") return;
  auto next = words.begin() + 1;
  if (next != words.end() && *next == "-S") ++next;
  if (next != words.end() && !next->starts_with('-') && next->find('=') == std::string::npos)
    words.erase(words.begin(), next);
}

// A run depends on PATH, so only what exists to start other commands gets this computer's. Each command finds its neighbours, such as the tools of its venv.
std::string search_path_for(const std::vector<fs::path>& chain, const ProgramLaunch& launch) {
  constexpr std::string_view starters =
      " sh ash bash dash ksh zsh env nice nohup stdbuf timeout tini dumb-init make npm npx yarn "
      "pnpm "
      "nodemon uv poetry pipenv conda honcho supervisord ";
  std::vector<fs::path> directories;
  if (std::ranges::any_of(chain, [&](const auto& file) { return is_named_in(starters, file); }))
    directories = search_directories(launch);
  for (const auto& file : chain) {
    if (file.parent_path().filename() == "bin") directories.push_back(file.parent_path());
  }
  std::string path;
  for (const auto& directory : directories) path += directory.string() + ":";
  return path + standard_path;
}

}  // namespace

Result<ResolvedCommand> resolve_command(const ProgramLaunch& launch) {
  constexpr int max_nested_scripts = 5;  // as on Linux
  std::error_code ignored;
  if (launch.command.empty() || launch.command.front().empty())
    return bad_command("the command is empty");
  if (!fs::is_directory(launch.directory, ignored))
    return bad_command(format("the directory {} does not exist", launch.directory));
  auto words = launch.command;
  std::vector<fs::path> chain;  // the command, and the interpreters of its #! lines
  for (int depth = 0; depth < max_nested_scripts; ++depth) {
    drop_plain_env(words);
    for (const auto& [names, why] : launchers) {
      if (is_named_in(names, words.front()))
        return bad_command(format("{} {}", words.front(), why));
    }
    const auto file = find_executable(words.front(), launch);
    if (!file)
      return bad_command(
          (depth > 0 ? format("the interpreter of {}: ", launch.command.front()) : "") +
          file.error().message);
    if (has_host_shims(file->parent_path(), launch))
      return bad_command(
          format("{} is a version manager's shim, whose settings the program cannot see: write the "
                 "path that "
                 "the manager's `which` command prints",
                 file->string()));
    words.front() = chain.emplace_back(*file);
    const auto interpreter = interpreter_words(*file, launch);
    if (!interpreter) return interpreter.error();
    if (interpreter->empty())
      return ResolvedCommand{std::move(words), search_path_for(chain, launch)};
    words.insert(words.begin(), interpreter->begin(), interpreter->end());
  }
  return bad_command(format("the #! line of {} leads to no executable", launch.command.front()));
}

}  // namespace logquake::scenario
