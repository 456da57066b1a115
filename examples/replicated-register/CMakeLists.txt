# A model of one's own, with its checker, scenario and tests, against the installed package:
#
#   cmake -S . -B build -DCMAKE_PREFIX_PATH=/where/logquake/is/installed
#   cmake --build build && ctest --test-dir build
cmake_minimum_required(VERSION 4.4)
project(replicated_register LANGUAGES CXX)

find_package(logquake 0.1 REQUIRED)
find_package(GTest REQUIRED)
include(CTest)
include(GoogleTest)

add_library(register_model clients.cc register_is_atomic.cc register_is_linearizable.cc register_kit.cc
  replica.cc)
target_include_directories(register_model PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(register_model PUBLIC logquake::engine logquake::linearizability)

# The command line over this model: build/register run register.toml
add_executable(register main.cc)
target_link_libraries(register PRIVATE register_model logquake::cli)

add_executable(register_test register_test.cc)
target_link_libraries(register_test PRIVATE register_model GTest::gtest_main)
target_compile_definitions(register_test PRIVATE REGISTER_SCENARIO="${CMAKE_CURRENT_SOURCE_DIR}/register.toml")
gtest_discover_tests(register_test)

# Where RapidCheck is installed, so is logquake::scenario_testing: claims about all loads and faults.
find_package(rapidcheck REQUIRED)
add_executable(register_property_test property_test.cc)
target_link_libraries(register_property_test PRIVATE register_model logquake::scenario_testing)
gtest_discover_tests(register_property_test PROPERTIES LABELS property)
