// Dumps of databases in files of their own: `sql_file = "dump.sql"`.
#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <optional>
#include <string>
#include <string_view>

#include "harness/document/toml_bounds.h"
#include "harness/inspect/run_directory.h"
#include "harness/run/runner.h"
#include "harness/scenario/scenario.h"
#include "scenarios/platform/kafka_kit.h"
#include "sim/base/format.h"
#include "sim/testing/scratch_folder.h"

namespace logquake::scenario {
namespace {

constexpr std::string_view mysqldump_head =
    R"(-- MySQL dump 10.13  Distrib 8.0.36, for Linux (x86_64)
--
-- Host: localhost    Database: shop
-- ------------------------------------------------------
-- Server version	8.0.36

/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!50503 SET NAMES utf8mb4 */;
/*!40103 SET @OLD_TIME_ZONE=@@TIME_ZONE */;
/*!40103 SET TIME_ZONE='+00:00' */;
/*!40014 SET @OLD_FOREIGN_KEY_CHECKS=@@FOREIGN_KEY_CHECKS, FOREIGN_KEY_CHECKS=0 */;
/*!40101 SET @OLD_SQL_MODE=@@SQL_MODE, SQL_MODE='NO_AUTO_VALUE_ON_ZERO' */;

DROP TABLE IF EXISTS `items`;
/*!40101 SET @saved_cs_client     = @@character_set_client */;
/*!50503 SET character_set_client = utf8mb4 */;
CREATE TABLE `items` (
  `id` int NOT NULL AUTO_INCREMENT,
  `name` varchar(200) DEFAULT NULL,
  PRIMARY KEY (`id`)
) ENGINE=InnoDB AUTO_INCREMENT=3 DEFAULT CHARSET=utf8mb4;
/*!40101 SET character_set_client = @saved_cs_client */;

LOCK TABLES `items` WRITE;
/*!40000 ALTER TABLE `items` DISABLE KEYS */;
)";
constexpr std::string_view mysqldump_foot = R"(/*!40000 ALTER TABLE `items` ENABLE KEYS */;
UNLOCK TABLES;
/*!40103 SET TIME_ZONE=@OLD_TIME_ZONE */;

/*!40101 SET SQL_MODE=@OLD_SQL_MODE */;
/*!40014 SET FOREIGN_KEY_CHECKS=@OLD_FOREIGN_KEY_CHECKS */;
/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;

-- Dump completed on 2024-05-14 10:12:07
)";

constexpr std::string_view phpmyadmin_head = R"(-- phpMyAdmin SQL Dump
-- version 5.2.1
-- https://www.phpmyadmin.net/

SET SQL_MODE = "NO_AUTO_VALUE_ON_ZERO";
START TRANSACTION;
SET time_zone = "+00:00";

/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
/*!40101 SET NAMES utf8mb4 */;

CREATE TABLE `items` (
  `id` int(11) NOT NULL,
  `name` varchar(200) DEFAULT NULL
) ENGINE=InnoDB DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_general_ci;

)";
constexpr std::string_view phpmyadmin_foot = R"(
ALTER TABLE `items`
  ADD PRIMARY KEY (`id`);
ALTER TABLE `items`
  MODIFY `id` int(11) NOT NULL AUTO_INCREMENT, AUTO_INCREMENT=3;
COMMIT;

/*!40101 SET CHARACTER_SET_CLIENT=@OLD_CHARACTER_SET_CLIENT */;
)";

/// One INSERT of so many rows, some hundred bytes each.
std::string rows(int count) {
  std::string text = "INSERT INTO `items` VALUES ";
  for (int id = 1; id <= count; ++id)
    text += format("{}({},'{:0>90}; it\\'s \\\"one\\\"')", id == 1 ? "" : ",", id, id);
  return text + ";\n";
}

class DumpFiles : public ::testing::Test {
 protected:
  void SetUp() override {
    catalog_.add(kafka_kit());
    write("shop.toml", R"toml(length = "1s"
[[database]]
name = "shop"
sql_file = "dump.sql"
[[workload]]
type = "sql"
database = "shop"
statement = "INSERT INTO items (name) VALUES ('{n}')"
)toml");
  }
  void write(const std::string& name, std::string_view text) {
    std::ofstream(folder_ / name, std::ios::binary) << text;
  }
  std::optional<Scenario> load(const std::string& name, std::string& told) {
    Problems problems(folder_ / name);
    auto scenario = load_scenario(folder_ / name, catalog_, {}, problems);
    told = problems.to_text();
    const auto path = folder_ / "";
    for (auto at = told.find(path); at != std::string::npos; at = told.find(path, at))
      told.erase(at, path.size());
    return scenario;
  }

  sim::testing::ScratchFolder folder_{"dump-files"};
  Catalog catalog_;
};

TEST_F(DumpFiles, AreTakenWithTheHeadsAndFeetOfTheirTools) {
  const std::string dumps[] = {
      std::string(mysqldump_head) + rows(2) + std::string(mysqldump_foot),
      std::string(phpmyadmin_head) + rows(2) + std::string(phpmyadmin_foot)};
  for (const auto& dump : dumps) {
    write("dump.sql", dump);
    std::string told;

    const auto scenario = load("shop.toml", told);

    ASSERT_TRUE(scenario.has_value()) << told;
    const auto result = run(*scenario, {.seed = 1, .record = true});
    EXPECT_EQ(result.report.verdict, report::Verdict::passed) << result.report.stop;
    const auto& facts = result.report.facts;
    EXPECT_TRUE(std::any_of(facts.begin(), facts.end(), [](const auto& fact) {
      return fact.sentence.find("id=3 name=1") != std::string::npos;
    })) << "the load goes on behind the rows of the dump";
  }
}

TEST_F(DumpFiles, MayBeLongerThanAScenario) {
  const auto dump = std::string(mysqldump_head) + rows(12'000) + std::string(mysqldump_foot);
  ASSERT_GT(dump.size(), TomlBounds{}.bytes);
  write("dump.sql", dump);
  std::string told;

  const auto scenario = load("shop.toml", told);

  ASSERT_TRUE(scenario.has_value()) << told;
}

TEST_F(DumpFiles, TellTheirOwnLines) {
  write("dump.sql", std::string(mysqldump_head) + "INSERT INTO `item` VALUES (1,'a');\n" +
                        std::string(mysqldump_foot));
  std::string told;

  EXPECT_FALSE(load("shop.toml", told).has_value());

  EXPECT_EQ(told,
            "dump.sql:26:14: database.0.sql: ERROR 1100 (HY000): Table 'item' was not locked with "
            "LOCK TABLES\n");
}

TEST_F(DumpFiles, AreKeptWithTheRun) {
  write("dump.sql", std::string(mysqldump_head) + rows(12'000) + std::string(mysqldump_foot));
  std::string told;
  const auto scenario = load("shop.toml", told);
  ASSERT_TRUE(scenario.has_value()) << told;
  auto files = files_of_scenario(*scenario);
  ASSERT_EQ(files.size(), 2U);
  EXPECT_LT(files.front().second.size(), 1000U) << "a person reads it";
  EXPECT_EQ(files.back().first, "database-1.sql");
  files.emplace_back("result.json", "{}");

  ASSERT_TRUE(write_directory(folder_ / "run", files));
  write("dump.sql", "another one");

  const auto again = load("run/scenario.toml", told);
  ASSERT_TRUE(again.has_value()) << told;
  EXPECT_EQ(again->content_hash(), scenario->content_hash());
}

}  // namespace
}  // namespace logquake::scenario
