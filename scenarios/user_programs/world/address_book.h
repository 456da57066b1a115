// The host names and IPv4 addresses that programs see.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/endpoint/door.h"
#include "scenarios/user_programs/plan/program_obstacle.h"
#include "scenarios/user_programs/plan/program_plan.h"

namespace logquake::scenario {

class AddressBook {
 public:
  struct Destination {
    sim::Address address;
    const Door* door = nullptr;            // null for another program
    const ProgramPlan* service = nullptr;  // any copy of this program will do
  };

  /// `programs` must outlive it. `has_services` adds an address for all copies of each program, and
  /// one for the schema registry.
  AddressBook(std::vector<Door> doors, const std::vector<ProgramPlan>& programs, bool has_services);

  std::map<std::string, std::uint32_t> hosts_of(const ProgramPlan& program) const;
  std::optional<Destination> find(const ProgramPlan& caller, std::uint32_t address,
                                  std::uint16_t port) const;
  /// Why find() has nothing for that address.
  ProgramObstacle obstacle_at(std::uint32_t address, std::uint16_t port) const;

 private:
  void add(const std::string& machine, const std::string& alias);
  void add_services();

  std::vector<Door> doors_;
  const std::vector<ProgramPlan>& programs_;
  std::map<std::string, std::uint32_t> addresses_;
  std::map<std::uint32_t, std::string> machines_;
  std::map<std::uint32_t, const ProgramPlan*> services_;
};

}  // namespace logquake::scenario
