# A model of one's own, with its checker, scenario and tests, against the installed package:
#
#   cmake -S . -B build -DCMAKE_PREFIX_PATH=/where/logquake/is/installed
#   cmake --build build && ctest --test-dir build
cmake_minimum_required(VERSION 4.4)
project(replicated_counter LANGUAGES CXX)

find_package(logquake 0.1 REQUIRED)
find_package(GTest REQUIRED)
include(CTest)
include(GoogleTest)

add_library(counter_model client.cc copy.cc counter_kit.cc primary.cc steps_survive.cc value_log.cc)
target_include_directories(counter_model PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(counter_model PUBLIC logquake::engine)

# The command line over this model: build/counter run counter.toml
add_executable(counter main.cc)
target_link_libraries(counter PRIVATE counter_model logquake::cli)

add_executable(counter_test counter_test.cc)
target_link_libraries(counter_test PRIVATE counter_model GTest::gtest_main)
target_compile_definitions(counter_test PRIVATE COUNTER_SCENARIO="${CMAKE_CURRENT_SOURCE_DIR}/counter.toml")
gtest_discover_tests(counter_test)
