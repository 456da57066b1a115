#include "scenarios/real_kafka/clients/installed_library.h"

#include <algorithm>
#include <array>
#include <fstream>

#include "importers/client_libraries.h"
#include "scenarios/real_kafka/fetch_jars.h"
#include "sim/base/format.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"

namespace logquake::scenario {

extern const std::string_view client_driver_java, listener_driver_java, spring_driver_java,
    cloud_stream_driver_java, quarkus_driver_java, quarkus_xml, driver_py, driver_js, driver_go,
    sarama_go, kafka_go_go, franz_go_go;

namespace real {
namespace {

enum class Ecosystem : std::uint8_t { maven, quarkus, pip, go, npm };

struct DriverRow {
  std::string_view library;
  Ecosystem ecosystem;
  std::string_view package;  // In Java it is the driver's main class.
  const std::string_view* source;
};

constexpr auto driver_rows = std::to_array<DriverRow>(
    {{"java", Ecosystem::maven, "ClientDriver", &client_driver_java},
     {"spring", Ecosystem::maven, "SpringDriver", &spring_driver_java},
     {"spring-cloud-stream", Ecosystem::maven, "CloudStreamDriver", &cloud_stream_driver_java},
     {"quarkus", Ecosystem::quarkus, "QuarkusDriver", &quarkus_driver_java},
     {"librdkafka", Ecosystem::pip, "confluent-kafka", &driver_py},
     {"confluent-kafka", Ecosystem::pip, "confluent-kafka", &driver_py},
     {"kafka-python", Ecosystem::pip, "kafka-python", &driver_py},
     {"aiokafka", Ecosystem::pip, "aiokafka", &driver_py},
     {"sarama", Ecosystem::go, "github.com/IBM/sarama", &sarama_go},
     {"kafka-go", Ecosystem::go, "github.com/segmentio/kafka-go", &kafka_go_go},
     {"franz-go", Ecosystem::go, "github.com/twmb/franz-go", &franz_go_go},
     {"kafkajs", Ecosystem::npm, "kafkajs", &driver_js},
     {"nestjs", Ecosystem::npm, "@nestjs/microservices", &driver_js},
     {"confluent-js", Ecosystem::npm, "@confluentinc/kafka-javascript", &driver_js}});

constexpr std::string_view title_file = "title";

struct ChosenDriver {
  const DriverRow* row = nullptr;
  std::string version;  // empty: the newest
};

Result<ChosenDriver> driver_of(const std::string& library) {
  const auto known = config::client_library(library);
  if (!known) return Error{ErrorCode::not_found, known.error().message};
  const auto* row = std::ranges::find(driver_rows, known->name, &DriverRow::library);
  if (row == driver_rows.end())
    return Error{ErrorCode::not_found, format("logquake cannot run the real {}", known->name)};
  return ChosenDriver{row, known->version};
}

constexpr std::string_view driver_options =
    "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData";

void write_java_driver(const std::filesystem::path& folder, const DriverRow& row) {
  std::ofstream(folder / "ClientDriver.java") << client_driver_java;
  std::ofstream(folder / "ListenerDriver.java") << listener_driver_java;
  std::ofstream(folder / format("{}.java", row.package)) << *row.source;
}

Status compile_java_driver(const std::filesystem::path& folder, const DriverRow& row,
                           const std::string& options) {
  write_java_driver(folder, row);
  const auto done =
      run_in(folder,
             format("{{ {0} jdk.compiler/com.sun.tools.javac.Main -proc:none -nowarn -d driver -cp "
                    "\"$(printf %s: libs/*)\" *Driver.java && "
                    "{0} jdk.jartool/sun.tools.jar.Main cf libs/client-driver.jar -C driver .; }}",
                    format("./{} -XX:TieredStopAtLevel=1 -m", java_link)));
  if (!done) return done.error();
  std::ofstream(folder / InstalledLibrary::start_script())
      << format("exec ./{} {} -Xmx256m {}\n", java_link, options, row.package);
  return {};
}

/// Returns a release of the library's framework that runs on that kafka-clients.
MavenArtifact framework_of(std::string_view library, const std::string& client_version) {
  const bool is_current = client_version.starts_with('4');
  if (library == "spring")
    return {"org.springframework.kafka", "spring-kafka", is_current ? "4.2.1" : "3.2.4"};
  if (library == "spring-cloud-stream")
    return {"org.springframework.cloud", "spring-cloud-stream-binder-kafka",
            client_version >= "4.2" ? "5.1.1"
            : is_current            ? "5.0.0"
                                    : "4.1.3"};
  return {};
}

Status build_quarkus_driver(const std::filesystem::path& folder, const DriverRow& row,
                            const std::string& version) {
  write_java_driver(folder, row);
  std::ofstream(folder / "pom.xml") << quarkus_xml;
  const auto built = run_in(
      folder, format("mvn --batch-mode --quiet --strict-checksums -Dkafka={} package", version));
  if (!built) return built.error();
  std::ofstream(folder / InstalledLibrary::start_script()) << format(
      "exec ./{} {} -Xmx256m -jar target/quarkus-app/quarkus-run.jar\n", java_link, driver_options);
  return {};
}

/// The other three functions also return the installed version.
Result<std::string> install_with_maven(const std::filesystem::path& folder,
                                       const ChosenDriver& driver) {
  const auto version = driver.version.empty() ? "4.3.1" : driver.version;
  const auto& row = *driver.row;
  auto done = link_java(folder);
  if (row.ecosystem == Ecosystem::quarkus) {
    if (done) done = build_quarkus_driver(folder, row, version);
  } else {
    if (done) done = fetch_client(folder, version, framework_of(row.library, version));
    if (done) done = compile_java_driver(folder, row, format("{} -cp 'libs/*'", driver_options));
  }
  if (!done) return done.error();
  return version;
}

Result<std::string> install_with_pip(const std::filesystem::path& folder,
                                     const ChosenDriver& driver) {
  std::ofstream(folder / "driver.py") << *driver.row->source;
  return run_in(folder, format(R"sh({{ python=$(python3 -c 'import sys; print(sys.executable)') &&
"$python" -m pip install --quiet --target . {0}{1}{2} >log 2>&1 || {{ cat log; exit 1; }}
"$python" -c "import $(echo {0} | sed 's/-python//; s/-/_/')" &&
echo "exec '$python' -B driver.py {0}" >{3} &&
"$python" -c 'import importlib.metadata as all; print(all.version("{0}"))'; }})sh",
                               driver.row->package, driver.version.empty() ? "" : "==",
                               driver.version, InstalledLibrary::start_script()));
}

Result<std::string> install_with_go(const std::filesystem::path& folder,
                                    const ChosenDriver& driver) {
  std::ofstream(folder / "driver.go") << driver_go;
  std::ofstream(folder / "library.go") << *driver.row->source;
  std::ofstream(folder / InstalledLibrary::start_script()) << "exec ./driver\n";
  return run_in(folder, format(R"sh({{ {{ go mod init driver && go get {0}@{1} &&
go build -mod=mod -buildvcs=false; }} >log 2>&1 || {{ cat log; exit 1; }}
go list -m -f '{{{{.Version}}}}' {0} | tr -d v; }})sh",
                               driver.row->package,
                               driver.version.empty() ? "latest" : "v" + driver.version));
}

Result<std::string> install_with_npm(const std::filesystem::path& folder,
                                     const ChosenDriver& driver) {
  std::ofstream(folder / "driver.js") << *driver.row->source;
  return run_in(folder,
                format(
                    R"sh({{ npm install --prefix . {0} {1}@{2} >log 2>&1 || {{ cat log; exit 1; }}
echo "exec '$(node -p process.execPath)' driver.js {3}" >{4} &&
node -p 'require("./node_modules/{1}/package.json").version'; }})sh",
                    driver.row->library == "nestjs"         ? "--ignore-scripts kafkajs"
                    : driver.row->library == "confluent-js" ? ""  // Its script installs librdkafka.
                                                            : "--ignore-scripts",
                    driver.row->package, driver.version.empty() ? "latest" : driver.version,
                    driver.row->library, InstalledLibrary::start_script()));
}

Result<std::string> install_package(const std::filesystem::path& folder,
                                    const ChosenDriver& driver) {
  switch (driver.row->ecosystem) {
    case Ecosystem::maven:
    case Ecosystem::quarkus:
      return install_with_maven(folder, driver);
    case Ecosystem::pip:
      return install_with_pip(folder, driver);
    case Ecosystem::go:
      return install_with_go(folder, driver);
    case Ecosystem::npm:
      break;
  }
  return install_with_npm(folder, driver);
}

bool has_driver(const std::filesystem::path& folder) {
  std::error_code ignored;
  return exists(folder / InstalledLibrary::start_script(), ignored);
}

}  // namespace

std::string InstalledLibrary::start_script() {
  auto hash = hash64(quarkus_xml, hash64(listener_driver_java, hash64(driver_go)));
  for (const auto& row : driver_rows) hash = hash64(*row.source, hash);
  return format("driver-{:016x}.sh", hash);
}

InstalledLibrary InstalledLibrary::find(const std::string& library, const InstalledCode& kafka) {
  const auto folder = library_folder(library);
  if (folder && has_driver(*folder)) {
    InstalledLibrary installed{*folder};
    std::getline(std::ifstream(*folder / title_file), installed.title);
    return installed;
  }
  if (const auto known = config::client_library(library); known && !known->is_java) {
    return {.problem = folder ? format("{0} is not installed: run `logquake setup --library '{0}'`",
                                       library)
                              : folder.error().message};
  }
  auto problem = kafka.problem();
  if (problem.empty() && !has_driver(kafka.folder))
    problem = "the Java client is not installed: run `logquake setup` with a JDK";
  return {kafka.folder, "the Java client " + kafka.kafka, problem, true};
}

Status install_java_driver(const std::filesystem::path& folder) {
  return compile_java_driver(folder, driver_rows.front(),
                             format("@{} -Dlog4j2.simplelogLevel=off", java_options_file));
}

Result<std::string> install_library(const std::filesystem::path& folder,
                                    const std::string& library) {
  const auto driver = driver_of(library);
  const auto version = driver ? install_package(folder, *driver) : driver.error();
  if (!version)
    return Error{ErrorCode::not_found,
                 format("cannot install {}:\n{}", library, version.error().message)};
  const auto title = format("{} {}", driver->row->library, version->substr(0, version->find('\n')));
  std::ofstream(folder / title_file) << title << "\n";
  return title;
}

Result<std::filesystem::path> library_folder(const std::string& library) {
  const auto driver = driver_of(library);
  if (!driver) return driver.error();
  return release_folder("library", format("{}{}{}", driver->row->library,
                                          driver->version.empty() ? "" : "-", driver->version));
}

}  // namespace real
}  // namespace logquake::scenario
