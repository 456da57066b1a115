// The whole command line, with the service's handlers in it.
#include "booking.h"
#include "harness/cli/command_line.h"

int main(int argc, char** argv) {
  logquake::scenario::Catalog catalog;
  catalog.add(logquake::scenario::services_kit(booking::handlers()));
  return logquake::scenario::run_command_line(argc, argv, catalog);
}
