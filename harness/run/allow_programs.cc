#include "harness/run/allow_programs.h"

#include <utility>

#include "harness/programs/real_host.h"

namespace logquake::scenario {

AllowPrograms::AllowPrograms() : AllowPrograms(real_program_hosts()) {}

AllowPrograms::AllowPrograms(HostFactory make_host)
    : make_host_(std::move(make_host)), outer_(std::exchange(current_, this)) {}

AllowPrograms::~AllowPrograms() { current_ = outer_; }

}  // namespace logquake::scenario
