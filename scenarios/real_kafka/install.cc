#include "scenarios/real_kafka/install.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>
#include <utility>

#include "harness/document/document.h"
#include "harness/programs/loader_child.h"
#include "harness/programs/real_host.h"
#include "scenarios/real_kafka/clients/installed_library.h"
#include "scenarios/real_kafka/fetch_jars.h"
#include "scenarios/real_kafka/plan/installed_code.h"
#include "scenarios/user_programs/facts.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {

extern const std::string_view warm_kafka_java;
extern const std::string_view class_training_toml;

namespace real {
namespace {

namespace fs = std::filesystem;

// C1 and the serial collector cost least in a short run. Log4j's simple logger saves a second of each start.
constexpr std::string_view java_options =
    "-Xms96m -Xbatch -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xlog:disable "
    "-Djava.net.preferIPv4Stack=true -Dorg.jboss.logging.provider=slf4j "
    "-Dlog4j2.loggerContextFactory=org.apache.logging.log4j.simple.SimpleLoggerContextFactory";

// For the Log4j 1 of Kafka 3: the same lines at the same level.
constexpr std::string_view log4j_1_settings = R"(log4j.rootLogger=${log4j2.simplelogLevel}, stderr
log4j.appender.stderr=org.apache.log4j.ConsoleAppender
log4j.appender.stderr.target=System.err
log4j.appender.stderr.layout=org.apache.log4j.PatternLayout
log4j.appender.stderr.layout.ConversionPattern=%p %c{1} %m%n
)";

// The release under which a new installation is tried, while runs still use the old one.
constexpr const char* unfinished_release = "unfinished";

Error missing(std::string message) { return {ErrorCode::not_found, std::move(message)}; }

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

bool is_at_least(const std::string& version, std::pair<int, int> least) {
  std::pair found(0, 0);
  char dot = 0;
  std::istringstream(version) >> found.first >> dot >> found.second;
  return found >= least;
}

std::string connectors_in_folder(const fs::path& folder) {
  const auto source = version_in(folder / "plugins/debezium", "debezium-api");
  const auto sink = version_in(folder / "plugins/debezium-jdbc", "debezium-connector-jdbc");
  return source.empty()
             ? ""
             : format("Debezium {}{}{}", source, sink.empty() ? "" : " and its JDBC sink ", sink);
}

/// Runs the new servers in the simulation, which proves that they can. Returns the classes that they list.
Result<std::string> trial_run(const Catalog& catalog, bool is_kafka_3, bool with_connect) {
  Problems problems("class-training.toml");
  auto document = parse_document(class_training_toml, problems).value();
  auto& cluster = *document.find("cluster");
  cluster.set("release", Value::of_text(unfinished_release));
  if (is_kafka_3) cluster.set("version", Value::of_text("3.7"));
  if (!with_connect) {
    document.remove("connect");
    document.find("workload")->elements().pop_back();
  }
  const auto scenario = read_scenario(std::move(document), "class-training", catalog, {}, problems);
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

Status compile_warm_start(const fs::path& folder) {
  std::ofstream(folder / "WarmKafka.java") << warm_kafka_java;
  const auto java = format("./{} -XX:TieredStopAtLevel=1 -m", java_link);
  auto done = run_in(
      folder,
      format("{} jdk.compiler/com.sun.tools.javac.Main -proc:none -d warm -cp {} WarmKafka.java",
             java, class_path_in(folder)));
  if (done)
    done =
        run_in(folder, java + " jdk.jartool/sun.tools.jar.Main cf libs/warm-kafka.jar -C warm .");
  return done ? Status() : Status(done.error());
}

Status prepare_quick_starts(const fs::path& folder, bool is_kafka_3,
                            const RealCode::Installation& request, const Catalog& catalog) {
  auto warm = compile_warm_start(folder);
  if (const auto driver = install_java_driver(folder); !driver)
    request.progress(
        "The workloads' clients will stay models. The real Java client needs a JDK, "
        "and failed with: " +
        driver.error().message);
  auto options = format("{} -cp {}\n", java_options, class_path_in(folder));
  if (is_kafka_3) {
    std::ofstream(folder / kafka_3_file) << log4j_1_settings;
    options += format("-Dlog4j.configuration=file:{}\n", kafka_3_file);
  }
  request.progress(
      "Running a broker and a Connect worker once, to archive the classes that they load");
  std::ofstream(folder / java_options_file) << options << "-XX:DumpLoadedClassList=/dev/stdout\n";
  const auto classes = trial_run(catalog, is_kafka_3, true);
  if (!classes) return classes.error();
  std::ofstream(folder / "classes.txt") << *classes;
  std::ofstream(folder / java_options_file) << options << "-XX:SharedArchiveFile=classes.jsa\n";
  if (const auto dumped =
          run_in(folder, format("./{} @{} -Xshare:dump -XX:SharedClassListFile=classes.txt",
                                java_link, java_options_file));
      !dumped)
    return missing("Java could not write the class archive:\n" + dumped.error().message);
  if (warm) {
    std::ofstream(folder / warm_start_file) << format(
        "./{} @{} -Xmx384m -Dlog4j2.simplelogLevel=info --add-opens "
        "java.base/java.util.concurrent=ALL-UNNAMED WarmKafka\n",
        java_link, java_options_file);
    if (const auto tried = trial_run(catalog, is_kafka_3, false); !tried) warm = tried.error();
  }
  if (!warm) {
    fs::remove(folder / warm_start_file);
    request.progress(
        "Brokers will start cold, which is slower. Warm starts need a JDK, and failed with: " +
        warm.error().message);
  }
  return {};
}

Status install_kafka(const fs::path& folder, const RealCode::Installation& request,
                     const Catalog& catalog) {
  if (auto linked = link_java(folder); !linked) return linked;
  const auto& version = request.version;
  request.progress(request.home.empty() ? format("Fetching Kafka {} with Maven",
                                                 version.empty() ? "and Debezium" : version)
                                        : "Copying the jars of " + request.home);
  fs::create_directory(folder / "plugins");
  if (auto got = !request.home.empty() ? copy_jars(request.home, folder)
                 : version.empty()     ? fetch_pinned_jars(folder)
                                       : fetch_kafka(folder, version);
      !got)
    return got;
  const auto kafka = version_in(folder / "libs", "kafka-server");
  if (!is_at_least(kafka, {3, 7}))
    return missing(format(
        "--kafka-home: expected a folder whose libs has the jars of Kafka 3.7 or later, found {}",
        kafka.empty() ? "no kafka-server jar in " + request.home + "/libs" : "Kafka " + kafka));
  return prepare_quick_starts(folder, kafka.starts_with("3."), request, catalog);
}

Status install_debezium(const fs::path& folder, const RealCode::Installation& request) {
  request.progress(format("Fetching Debezium {} with Maven", request.connectors_version));
  for (const auto* connector : {"postgres", "mysql", "mariadb", "jdbc"}) {
    const auto is_fetched = fetch_debezium(folder, connector, request.connectors_version);
    if (!is_fetched) return is_fetched.error();
    if (!*is_fetched)
      request.progress(
          format("Leaving out the {} connector: your Maven repository lacks it", connector));
  }
  if (connectors_in_folder(folder).empty())
    return missing("your Maven repository has no source connector of that release");
  return {};
}

/// Fills a new folder, which replaces `target` only when it is complete.
Result<std::string> install_as(const fs::path& target,
                               const std::function<Status(const fs::path&)>& fill) {
  const auto folder = release_folder("kafka", unfinished_release);
  fs::remove_all(folder);
  fs::create_directory(folder);
  if (const auto filled = fill(folder); !filled) {
    fs::remove_all(folder);
    return filled.error();
  }
  const auto kafka = version_in(folder / "libs", "kafka-server");
  const auto connectors = connectors_in_folder(folder);
  if (!(std::ofstream(folder / versions_file)
        << format("kafka={}\nconnectors={}\n", kafka, connectors) << std::flush))
    return Error{ErrorCode::io_error, format("cannot write to {}", folder.string())};
  const auto previous = target.string() + ".previous";
  if (fs::exists(target / versions_file)) {
    fs::remove_all(previous);
    fs::rename(target, previous);
  }
  fs::remove_all(target);
  fs::rename(folder, target);
  fs::remove_all(previous);
  return format("Installed {}{}{} in {}", kafka.empty() ? "" : "Kafka " + kafka,
                kafka.empty() || connectors.empty() ? "" : ", ", connectors, target.string());
}

Result<std::string> add_library(const RealCode::Installation& request) {
  const auto target = library_folder(request.library);
  if (!target) return missing("--library: " + target.error().message);
  const auto folder = release_folder("library", unfinished_release);
  fs::remove_all(folder);
  fs::create_directory(folder);
  request.progress("Fetching " + request.library);
  auto title = install_library(folder, request.library);
  fs::remove_all(title ? *target : folder);
  if (!title) return title;
  fs::rename(folder, *target);
  return format("Installed {} in {}", *title, target->string());
}

std::string version_problem(const RealCode::Installation& request) {
  const auto is_release = [](const std::string& version, std::pair<int, int> least) {
    return version.empty() || (Releases::is_name(version) && is_at_least(version, least) &&
                               std::ranges::count(version, '.') >= 2);
  };
  if (!is_release(request.connectors_version, {2, 7}))
    return "--debezium-version: expected a release from 2.7 on, such as 2.7.4";
  if (request.home.empty())
    return is_release(request.version, {3, 7})
               ? ""
               : "--kafka-version: expected a release from 3.7 on, such as 4.2.1";
  return Releases::is_name(request.version) && request.version != unfinished_release
             ? ""
             : "--kafka-version: expected a name such as 4.3.1-patched";
}

}  // namespace

Result<std::string> install(const RealCode::Installation& request, const Catalog& catalog) {
  if (const auto problem = version_problem(request); !problem.empty()) return missing(problem);
  if (const auto problem = launch_problem({"setup", {"sh"}, "/"}); !problem.empty())
    return missing(problem);
  try {
    const auto cache = release_folder({}, {}).parent_path();
    fs::create_directories(cache);
    const LoaderFd lock(::open((cache / "setup.lock").c_str(), O_CREAT | O_RDWR, 0644));
    ::fcntl(lock.get(), F_SETFD, 0);  // a Maven that outlives a killed `setup` keeps the lock
    if (::flock(lock.get(), LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) {
      request.progress("Waiting for another `logquake setup`");
      ::flock(lock.get(), LOCK_EX);
    }
    if (!request.library.empty()) {
      auto added = add_library(request);
      if (!added || (request.connectors_version + request.version + request.home).empty())
        return added;
      request.progress(*added);
    }
    if (const auto& version = request.connectors_version; !version.empty()) {
      auto installed =
          install_as(release_folder("debezium", version.substr(0, version.find(".Final"))),
                     [&](const fs::path& folder) { return install_debezium(folder, request); });
      if (!installed || (request.version.empty() && request.home.empty())) return installed;
      request.progress(*installed);
    }
    return install_as(release_folder("kafka", request.version), [&](const fs::path& folder) {
      return install_kafka(folder, request, catalog);
    });
  } catch (const fs::filesystem_error& trouble) {
    return Error{ErrorCode::io_error,
                 format("{}: {}", trouble.path1().string(), trouble.code().message())};
  }
}

}  // namespace real
}  // namespace logquake::scenario
