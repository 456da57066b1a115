// Runs the case that the argument names.
#include "loader/test_guest/guest.h"

int main(int count, char** arguments) {
  using namespace logquake::guest;
  require(count == 2);
  auto cases = file_cases();
  cases.merge(child_cases());
  cases.merge(disk_cases());
  cases.merge(io_cases());
  cases.merge(process_cases());
  cases.merge(socket_cases());
  cases.at(arguments[1])();
}
