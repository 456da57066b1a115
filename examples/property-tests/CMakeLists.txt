# See docs/property-tests.md.
cmake_minimum_required(VERSION 4.4)
project(orders LANGUAGES CXX)

find_package(logquake REQUIRED)
find_package(GTest REQUIRED)
include(CTest)

add_executable(orders_test orders_test.cc)
target_link_libraries(orders_test PRIVATE logquake::kafka_scenarios logquake::scenario_testing GTest::gtest_main)
configure_file(orders.toml orders.toml COPYONLY)
add_test(NAME orders COMMAND orders_test)

add_executable(billing_test billing_test.cc)
target_link_libraries(billing_test PRIVATE logquake::services_kit logquake::scenario_testing GTest::gtest_main)
configure_file(billing-service.toml billing-service.toml COPYONLY)
add_test(NAME billing COMMAND billing_test)
