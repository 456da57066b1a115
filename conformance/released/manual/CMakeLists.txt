# The names that the manual of 0.6.0 shows outside its examples, against the installed package.
cmake_minimum_required(VERSION 3.25)
project(manual LANGUAGES CXX)

find_package(logquake 0.6 REQUIRED)
find_package(GTest REQUIRED)
include(CTest)

add_executable(manual_test manual_test.cc)
target_link_libraries(manual_test PRIVATE logquake::services_kit logquake::shrink GTest::gtest_main)
add_test(NAME manual COMMAND manual_test)
