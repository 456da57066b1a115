# The public API in three tests, against the installed package: see docs/api.md.
#
#   cmake -S . -B build -DCMAKE_PREFIX_PATH=/where/logquake/is/installed
#   cmake --build build && ctest --test-dir build
cmake_minimum_required(VERSION 4.4)
project(api_tour LANGUAGES CXX)

find_package(logquake 0.3 REQUIRED)
find_package(GTest REQUIRED)
include(CTest)
include(GoogleTest)

add_executable(tour_test tour_test.cc)
target_link_libraries(tour_test PRIVATE logquake::kafka_scenarios logquake::scenario_testing GTest::gtest_main)
gtest_discover_tests(tour_test)
