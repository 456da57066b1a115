# A test of your own against a served platform, with the installed package and kcat:
#
#   cmake -S . -B build -DCMAKE_PREFIX_PATH=/where/logquake/is/installed
#   cmake --build build && ctest --test-dir build
cmake_minimum_required(VERSION 4.4)
project(served_tests LANGUAGES CXX)

find_package(logquake 0.1 REQUIRED)
find_package(GTest REQUIRED)
find_program(LOGQUAKE_PROGRAM logquake REQUIRED)
include(CTest)
include(GoogleTest)

add_executable(orders_test orders_test.cc)
target_link_libraries(orders_test PRIVATE logquake::gateway GTest::gtest_main)
target_compile_definitions(orders_test PRIVATE LOGQUAKE_PROGRAM="${LOGQUAKE_PROGRAM}")
gtest_discover_tests(orders_test)
