#include "scenarios/real/install.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <utility>

#include "harness/document/document.h"
#include "harness/programs/real_host.h"
#include "harness/run/replay_command.h"
#include "scenarios/real/plan/installed_code.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

extern const std::string_view pinned_jars_text;
extern const std::string_view class_training_toml;

namespace real {
namespace {

namespace fs = std::filesystem;

// C1 and the serial collector cost least in a short run. Log4j's simple logger saves a second of each start.
constexpr std::string_view java_options =
    "-Xms96m -Xbatch -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xlog:disable "
    "-Djava.net.preferIPv4Stack=true -Dorg.jboss.logging.provider=slf4j "
    "-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory";

Error missing(std::string message) { return {ErrorCode::not_found, std::move(message)}; }

std::string text_in(const fs::path& file) {
  std::ostringstream text;
  text << std::ifstream(file).rdbuf();
  return std::move(text).str();
}

/// Runs a shell command in that folder. Returns its output; an error has the output's last lines.
Result<std::string> run_in(const fs::path& folder, const std::string& command) {
  const auto line = format("cd {} && {} >output.txt 2>&1", shell_quoted(folder.string()), command);
  // NOLINTNEXTLINE(cert-env33-c,concurrency-mt-unsafe): fixed commands, and one thread
  const int status = std::system(line.c_str());
  auto output = text_in(folder / "output.txt");
  fs::remove(folder / "output.txt");
  if (status == 0) return output;
  constexpr std::size_t most = 1500;
  return Error{ErrorCode::io_error, output.substr(0, most)};
}

Status link_java(const fs::path& folder) {
  const char* home = std::getenv("JAVA_HOME");
  auto found = home != nullptr && *home != '\0' ? Result<std::string>(format("{}/bin/java\n", home))
                                                : run_in(folder, "command -v java");
  std::error_code trouble;
  const auto java =
      found ? fs::canonical(found->substr(0, found->find('\n')), trouble) : fs::path();
  if (java.empty())
    return missing("Kafka needs Java 17 or later, and there is none in JAVA_HOME or PATH");
  fs::create_symlink(java, folder / java_link);
  const auto said = run_in(folder, format("./{} -version", java_link));
  std::string_view version = said ? *said : std::string_view();
  version.remove_prefix(std::min(version.find('"') + 1, version.size()));
  if (parse_number<int>(version.substr(0, version.find_first_not_of("0123456789"))).value_or(0) <
      17)
    return missing(
        format("Kafka needs Java 17 or later, and {} is older; set JAVA_HOME", java.string()));
  return {};
}

// Maven does the download, so that the user's mirror and proxy apply.
Status fetch_pinned_jars(const fs::path& folder) {
  if (!run_in(folder, "command -v mvn"))
    return missing(
        "fetching Kafka needs Maven (mvn); install it, or name a Kafka installation with "
        "--kafka-home");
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
  std::ofstream(folder / "pom.xml") << format(
      "<project><modelVersion>4.0.0</modelVersion><groupId>logquake</"
      "groupId><artifactId>real-kafka</artifactId>"
      "<version>1</version><packaging>pom</"
      "packaging><build><plugins><plugin><artifactId>maven-dependency-plugin</artifactId>"
      "<version>3.6.1</version><configuration><artifactItems>\n{}</artifactItems></configuration></"
      "plugin></plugins></build></project>\n",
      items);
  std::ofstream(folder / "SHA256SUMS") << checksums;
  if (const auto fetched = run_in(folder, "mvn --batch-mode --quiet dependency:copy"); !fetched)
    return missing("Maven could not fetch the jars:\n" + fetched.error().message);
  if (const auto checked = run_in(folder, "sha256sum --check --quiet SHA256SUMS"); !checked)
    return Error{ErrorCode::corrupt,
                 "a fetched jar is not the pinned one, so nothing was installed:\n" +
                     checked.error().message};
  return {};
}

Status copy_jars(const fs::path& home, const fs::path& folder) {
  fs::create_directories(folder / "libs");
  fs::create_directories(folder / "plugins");
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(home / "libs", ignored)) {
    if (entry.path().extension() == ".jar")
      fs::copy_file(entry, folder / "libs" / entry.path().filename());
  }
  return {};
}

/// "4.3.1" for "kafka-server-4.3.1.jar"; empty without such a jar.
std::string version_in(const fs::path& jars, std::string_view artifact) {
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(jars, ignored)) {
    const auto name = entry.path().stem().string();
    const auto version = name.substr(std::min(name.size(), artifact.size() + 1));
    if (name.starts_with(artifact) && !version.empty() && version.find_first_of("0123456789") == 0)
      return version.substr(0, version.find(".Final"));
  }
  return {};
}

/// Relative and sorted, because a class archive fits only the very same class path.
std::string class_path_in(const fs::path& folder) {
  std::set<std::string> jars;
  for (const auto& entry : fs::directory_iterator(folder / "libs"))
    jars.insert("libs/" + entry.path().filename().string());
  return joined({jars.begin(), jars.end()}, ":");
}

/// Runs a broker and a worker in the simulation, which also proves that they can, and lists the classes that they load.
Result<std::string> loaded_classes(const Catalog& catalog) {
  Problems problems("class-training.toml");
  auto document = parse_document(class_training_toml, problems);
  const auto scenario =
      document ? read_scenario(std::move(*document), "class-training", catalog, {}, problems)
               : std::nullopt;
  if (!scenario) return missing(problems.to_text());
  std::set<std::string> seen;
  std::string list;
  const auto note = [&](const sim::TraceEvent& event) {
    const auto* output = event.as<ProgramOutput>();
    if (output == nullptr || output->stream != "stdout") return;
    auto line = output->line.substr(
        0, output->line.find(" id: "));  // the ids of several JVMs would collide
    if ((line.starts_with('@') || line.find(' ') == std::string::npos) &&
        output->line.find(" source: ") == std::string::npos && seen.insert(line).second)
      list += line + "\n";
  };
  const auto result =
      run(*scenario,
          {.watch = [&note](sim::Simulation& simulation) { simulation.trace().subscribe(note); }});
  if (result.report.verdict != report::Verdict::passed)
    return missing("this Kafka does not run in the simulation: " + result.report.stop);
  return list;
}

Result<std::string> install_into(const fs::path& folder, const RealCode::Installation& request,
                                 const Catalog& catalog) {
  if (const auto linked = link_java(folder); !linked) return linked.error();
  request.progress(request.home.empty() ? "Fetching Kafka and Debezium with Maven"
                                        : "Copying the jars of " + request.home);
  if (const auto got =
          request.home.empty() ? fetch_pinned_jars(folder) : copy_jars(request.home, folder);
      !got)
    return got.error();
  const auto kafka = version_in(folder / "libs", "kafka-server");
  if (!kafka.starts_with("4."))
    return missing(format(
        "--kafka-home: expected a folder whose libs has the jars of Kafka 4, found {}",
        kafka.empty() ? "no kafka-server jar in " + request.home + "/libs" : "Kafka " + kafka));
  const auto source = version_in(folder / "plugins/debezium", "debezium-connector-mysql");
  const auto connectors =
      source.empty()
          ? ""
          : format("Debezium {} and its JDBC sink {}", source,
                   version_in(folder / "plugins/debezium-jdbc", "debezium-connector-jdbc"));

  request.progress(
      "Running a broker and a Connect worker once, to archive the classes that they load");
  const auto options = format("{} -cp {}\n", java_options, class_path_in(folder));
  std::ofstream(folder / java_options_file) << options << "-XX:DumpLoadedClassList=/dev/stdout\n";
  const auto classes = loaded_classes(catalog);
  if (!classes) return classes.error();
  std::ofstream(folder / "classes.txt") << *classes;
  std::ofstream(folder / java_options_file) << options << "-XX:SharedArchiveFile=classes.jsa\n";
  if (const auto dumped =
          run_in(folder, format("./{} @{} -Xshare:dump -XX:SharedClassListFile=classes.txt",
                                java_link, java_options_file));
      !dumped)
    return missing("Java could not write the class archive:\n" + dumped.error().message);
  if (!(std::ofstream(folder / versions_file)
        << format("kafka={}\nconnectors={}\n", kafka, connectors) << std::flush))
    return Error{ErrorCode::io_error, format("cannot write to {}", folder.string())};
  return format("Kafka {}{}{}", kafka, connectors.empty() ? "" : ", ", connectors);
}

}  // namespace

Result<std::string> install(const RealCode::Installation& request, const Catalog& catalog) {
  if (const auto problem = launch_problem({"setup", {"sh"}, "/"}); !problem.empty())
    return missing(problem);
  const auto folder = InstalledCode::find().folder;
  const auto previous = folder.string() + ".previous";
  try {
    fs::create_directories(folder.parent_path());
    // Runs name this folder, so the new jars are tried in it, and the old ones wait beside it.
    if (fs::exists(folder / versions_file)) {
      fs::remove_all(previous);
      fs::rename(folder, previous);
    }
    fs::remove_all(folder);
    fs::create_directory(folder);
    const auto installed = install_into(folder, request, catalog);
    fs::remove_all(installed ? fs::path(previous) : folder);
    if (fs::exists(previous)) fs::rename(previous, folder);
    if (!installed) return installed.error();
    return format("Installed {} in {}", *installed, folder.string());
  } catch (const fs::filesystem_error& trouble) {
    return Error{ErrorCode::io_error,
                 format("{}: {}", trouble.path1().string(), trouble.code().message())};
  }
}

}  // namespace real
}  // namespace logquake::scenario
