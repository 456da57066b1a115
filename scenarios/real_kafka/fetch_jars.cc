#include "scenarios/real_kafka/fetch_jars.h"

#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <fstream>
#include <sstream>
#include <utility>

#include "harness/run/replay_command.h"
#include "scenarios/real_kafka/plan/installed_code.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

extern const std::string_view pinned_jars_text;

namespace real {
namespace {

namespace fs = std::filesystem;

std::string text_in(const fs::path& file) {
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  return std::move(text).str();
}

/// Not std::system(), which ignores Ctrl-C: that would look like a failure of this one command.
Result<int> wait_status_of(std::string line) {
  std::string shell = "/bin/sh";
  std::string option = "-c";
  const std::array<char*, 4> arguments{shell.data(), option.data(), line.data(), nullptr};
  pid_t child = 0;
  int error = ::posix_spawn(&child, shell.c_str(), nullptr, nullptr, arguments.data(), environ);
  int status = 0;
  while (error == 0 && ::waitpid(child, &status, 0) < 0) {
    if (errno != EINTR) error = errno;
  }
  if (error == 0) return status;
  return Error{ErrorCode::io_error, format("cannot run {}: {}", shell, std::strerror(error))};
}

/// As run_in(), but an error has the whole output.
Result<std::string> output_in(const fs::path& folder, const std::string& command) {
  const auto status = wait_status_of(
      format("cd {} && {} >output.txt 2>&1", shell_quoted(folder.string()), command));
  if (!status) return status.error();
  auto output = text_in(folder / "output.txt");
  fs::remove(folder / "output.txt");
  if (*status == 0) return output;
  return Error{ErrorCode::io_error, output.empty() ? "it failed without any output" : output};
}

std::string first_lines(const std::string& output) {
  constexpr std::size_t most = 1500;
  return output.substr(0, most);
}

/// Its first error says why, and the rest is advice on Maven.
std::string maven_error_in(const std::string& output) {
  const auto first = output.find("[ERROR] Failed");
  if (first == std::string::npos) return first_lines(output);
  const auto end = std::min(output.find(" -> [Help", first), output.find("\n[ERROR] \n", first));
  return first_lines(output.substr(first, end - first));
}

Status run_maven(const fs::path& folder, std::string_view goal, const std::string& dependencies,
                 const std::string& configuration) {
  if (!run_in(folder, "command -v mvn"))
    return Error{ErrorCode::not_found,
                 "fetching Kafka needs Maven (mvn); install it, or name a Kafka installation with "
                 "--kafka-home"};
  std::ofstream(folder / "pom.xml") << format(R"(<project><modelVersion>4.0.0</modelVersion>
<groupId>logquake</groupId><artifactId>real-kafka</artifactId><version>1</version>
<packaging>pom</packaging><dependencies>{}</dependencies>
<build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId><version>3.6.1</version>
<configuration>{}</configuration></plugin></plugins></build></project>
)",
                                              dependencies, configuration);
  // Without --update-snapshots, Maven would repeat an earlier "not found" instead of asking again.
  const auto fetched =
      output_in(folder, format("mvn --batch-mode --quiet --update-snapshots {}", goal));
  if (fetched) return {};
  return Error{ErrorCode::not_found,
               "Maven could not fetch the jars:\n" + maven_error_in(fetched.error().message)};
}

std::string dependency(std::string_view group, std::string_view artifact,
                       std::string_view version) {
  return format(
      "<dependency><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version></"
      "dependency>\n",
      group, artifact, version);
}

Status fetch_with_dependencies(const fs::path& folder, std::string_view into,
                               const std::string& dependencies) {
  return run_maven(
      folder, "--strict-checksums dependency:copy-dependencies", dependencies,
      format("<outputDirectory>{}</outputDirectory><includeScope>runtime</includeScope>", into));
}

}  // namespace

Result<std::string> run_in(const fs::path& folder, const std::string& command) {
  auto output = output_in(folder, command);
  if (output) return output;
  return Error{output.error().code, first_lines(output.error().message)};
}

Status link_java(const fs::path& folder) {
  const char* home = std::getenv("JAVA_HOME");
  auto found = home != nullptr && *home != '\0' ? Result<std::string>(format("{}/bin/java\n", home))
                                                : run_in(folder, "command -v java");
  std::error_code trouble;
  const auto java =
      found ? fs::canonical(found->substr(0, found->find('\n')), trouble) : fs::path();
  if (java.empty())
    return Error{ErrorCode::not_found,
                 "Kafka needs Java 17 or later, and there is none in JAVA_HOME or PATH"};
  fs::create_symlink(java, folder / java_link);
  const auto said = run_in(folder, format("./{} -version", java_link));
  std::string_view version = said ? *said : std::string_view();
  version.remove_prefix(std::min(version.find('"') + 1, version.size()));
  if (parse_number<int>(version.substr(0, version.find_first_not_of("0123456789"))).value_or(0) <
      17)
    return Error{
        ErrorCode::not_found,
        format("Kafka needs Java 17 or later, and {} is older; set JAVA_HOME", java.string())};
  return {};
}

Status fetch_pinned_jars(const fs::path& folder) {
  std::string items;
  std::string checksums;
  std::istringstream lines{std::string(pinned_jars_text)};
  for (std::string line; std::getline(lines, line);) {
    std::string into, group, artifact, version, checksum;
    if (line.starts_with('#') ||
        !(std::istringstream(line) >> into >> group >> artifact >> version >> checksum))
      continue;
    items += format(
        "<artifactItem><groupId>{}</groupId><artifactId>{}</artifactId><version>{}</version>"
        "<outputDirectory>{}</outputDirectory></artifactItem>\n",
        group, artifact, version, into);
    checksums += format("{}  {}/{}-{}.jar\n", checksum, into, artifact, version);
  }
  std::ofstream(folder / "SHA256SUMS") << checksums;
  if (auto fetched = run_maven(folder, "dependency:copy", "",
                               format("<artifactItems>{}</artifactItems>", items));
      !fetched)
    return fetched;
  if (const auto checked = run_in(folder, "sha256sum --check --quiet SHA256SUMS"); !checked)
    return Error{ErrorCode::corrupt,
                 "a fetched jar is not the pinned one, so nothing was installed:\n" +
                     checked.error().message};
  return {};
}

Status fetch_kafka(const fs::path& folder, const std::string& version) {
  // Kafka's POMs leave the choice of a logger to its distribution.
  auto dependencies = version.starts_with("3.")
                          ? dependency("org.slf4j", "slf4j-reload4j", "1.7.36")
                          : dependency("org.apache.logging.log4j", "log4j-slf4j-impl", "2.25.4") +
                                dependency("org.apache.logging.log4j", "log4j-core", "2.25.4");
  for (const auto* artifact : {"kafka_2.13", "connect-runtime"})
    dependencies += dependency("org.apache.kafka", artifact, version);
  return fetch_with_dependencies(folder, "libs", dependencies);
}

Status fetch_client(const fs::path& folder, const std::string& version,
                    const MavenArtifact& framework) {
  auto dependencies = dependency("org.apache.kafka", "kafka-clients", version);
  if (!framework.artifact.empty())
    dependencies += dependency(framework.group, framework.artifact, framework.version);
  return fetch_with_dependencies(folder, "libs", dependencies);
}

Result<bool> fetch_debezium(const fs::path& folder, const std::string& connector,
                            const std::string& version) {
  const bool is_final = version.find_first_not_of("0123456789.") == std::string::npos;
  const auto artifact = "debezium-connector-" + connector;
  const auto release = version + (is_final ? ".Final" : "");
  const auto fetched = fetch_with_dependencies(
      folder, connector == "jdbc" ? "plugins/debezium-jdbc" : "plugins/debezium",
      dependency("io.debezium", artifact, release));
  if (fetched) return true;
  const auto says = [&why = fetched.error().message](std::string_view words) {
    return why.find(words) != std::string::npos;
  };
  // A repository that could not be asked may have it.
  if (says(format("Could not find artifact io.debezium:{}:jar:{} ", artifact, release)) &&
      !says("Could not transfer"))
    return false;
  return fetched.error();
}

Status copy_jars(const fs::path& home, const fs::path& folder) {
  fs::create_directories(folder / "libs");
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(home / "libs", ignored)) {
    if (entry.path().extension() == ".jar")
      fs::copy_file(entry, folder / "libs" / entry.path().filename());
  }
  return {};
}

}  // namespace real
}  // namespace logquake::scenario
