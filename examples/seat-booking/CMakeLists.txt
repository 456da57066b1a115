# A service of one's own in a simulated platform, against the installed package: see docs/writing-a-model.md.
#
#   cmake -S . -B build -DCMAKE_PREFIX_PATH=/where/logquake/is/installed
#   cmake --build build && ctest --test-dir build
cmake_minimum_required(VERSION 4.4)
project(seat_booking LANGUAGES CXX)

find_package(logquake 0.1 REQUIRED)
include(CTest)

add_executable(booking booking.cc main.cc)
target_link_libraries(booking PRIVATE logquake::services_kit logquake::cli)

set(scenario ${CMAKE_CURRENT_SOURCE_DIR}/booking.toml)
add_test(NAME PassesWithoutFaults COMMAND booking run ${scenario} --seed 1 --set faults.intensity=0)
add_test(NAME AHuntFindsAndShrinksADoubleBooking COMMAND booking hunt ${scenario} --seeds 1..300 --until-fail --shrink)
set_tests_properties(AHuntFindsAndShrinksADoubleBooking PROPERTIES PASS_REGULAR_EXPRESSION "booked twice\" does not hold.*What was taken out")
add_test(NAME TheFixedHandlerPasses
  COMMAND booking hunt ${scenario} --seeds 1..300 --set service.0.listener.0.handler=book-once)
