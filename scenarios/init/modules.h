// The applications of a repository: their client library, and the files that configure their clients.
#pragma once

#include "scenarios/init/project.h"

namespace logquake::scenario::init {

/// What a [[workload]] or [[streams]] needs to get a client's settings.
struct ClientFiles {
  std::string library;
  std::vector<std::string> parts{};
  std::set<std::string> variables{};
  std::vector<DraftAlternatives> alternatives{};

  bool operator==(const ClientFiles&) const = default;
};

/// An application.yml or application.properties, under its active profiles.
struct SpringModule {
  std::string folder;
  std::string file;
  config::Settings properties{};
  std::set<std::string> variables{};

  bool configures(std::string_view prefix) const;
};

class Modules {
 public:
  /// Also fills the project's symbols.
  Modules(Project& project, Draft& draft);

  const std::vector<SpringModule>& spring() const { return spring_; }
  /// The one around the file; for a library module, the nearest that configures Kafka.
  const SpringModule& spring_of(const std::string& file) const;
  /// By the file's imports, or those of its neighbours; without a version. Empty if there is none.
  std::string library_of(const config::SourceCode& code) const;
  /// With the version in the nearest dependency file.
  std::string with_version(const std::string& library, const std::string& file) const;
  /// The source files that configure the client which `code` uses; later ones win.
  std::vector<const config::SourceCode*> configuring(const config::SourceCode& code,
                                                     const std::string& role) const;
  /// `name` is that of the Spring bean that the code uses, where there are several.
  ClientFiles files_of(const config::SourceCode& code, const std::string& role,
                       const std::string& name = {}) const;

 private:
  void add_spring_module(const ProjectFile& file, Draft& draft);
  std::string root_of(const std::string& file) const;
  /// Nearest first, without the files of other applications.
  std::vector<const config::SourceCode*> neighbours(const config::SourceCode& code) const;

  const Project& project_;
  std::vector<SpringModule> spring_;
  std::vector<const ProjectFile*> dependencies_;
  std::map<const config::SourceCode*, std::string> imports_;
  std::vector<std::pair<std::string, const config::ComposeService*>> services_;  // with "FILE#NAME"
};

}  // namespace logquake::scenario::init
