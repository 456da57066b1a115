// manual: the command reference, as a man page or as Markdown.
#include <algorithm>
#include <cctype>
#include <set>

#include "commands/cli/commands.h"
#include "commands/cli/help.h"
#include "harness/run/runner.h"
#include "reports/plain_text.h"
#include "sim/base/format.h"
#include "sim/base/text.h"

namespace logquake::scenario {
namespace {

/// Escapes one line for roff and sets `code` in bold.
std::string roff_line(std::string_view text) {
  std::string line = text.starts_with('.') ? "\\&" : "";
  bool is_code = false;
  for (const char c : text) {
    switch (c) {
      case '`':
        is_code = !is_code;
        line += is_code ? "\\fB" : "\\fR";
        break;
      case '\\':
        line += "\\e";
        break;
      // Unescaped, these three become typographic characters that a shell does not accept.
      case '-':
        line += "\\-";
        break;
      case '\'':
        line += "\\(aq";
        break;
      case '~':
        line += "\\(ti";
        break;
      default:
        line += c;
    }
  }
  return line;
}

std::string in_capitals(std::string_view text) {
  std::string capitals(text);
  for (char& c : capitals) c = static_cast<char>(std::toupper(static_cast<unsigned char>(c)));
  return capitals;
}

class ManualWriter {
 public:
  explicit ManualWriter(bool is_markdown) : is_markdown_(is_markdown) {}

  void title(const std::string& program, const std::string& summary) {
    if (is_markdown_) {
      text_ = format(
          "# Command line\n\nThis page is the output of `{0} manual --format markdown`. `man {0}` "
          "has the same text.\n",
          program);
      return;
    }
    // No date, so that builds are reproducible; no hyphenation, so that options stay whole.
    text_ = format(
        ".TH \"{}\" 1 \"\" \"logquake {}\" \"User Commands\"\n.nr HY 0\n.nh\n.ds AD l\n.ad l\n.SH "
        "NAME\n{} \\- {}\n",
        roff_line(in_capitals(program)), version(), roff_line(program), summary);
  }
  void section(std::string_view name) {
    text_ += is_markdown_ ? format("\n## {}\n", name) : format(".SH {}\n", in_capitals(name));
  }
  void subsection(std::string_view name) {
    text_ += is_markdown_ ? format("\n### {}\n", name) : format(".SS {}\n", name);
  }
  void paragraph(std::string_view text) {
    text_ += is_markdown_ ? format("\n{}\n", report::wrapped(text, 120, ""))
                          : format(".PP\n{}\n", roff_line(text));
  }
  void code(const std::vector<std::string>& lines) {
    if (lines.empty()) return;
    text_ += is_markdown_ ? "\n```sh\n" : ".PP\n.nf\n";
    for (const auto& line : lines) {
      // A man page is 80 columns wide, so a comment goes above its command.
      const auto comment = is_markdown_ ? std::string::npos : line.find("# ");
      if (comment == std::string::npos) {
        text_ += (is_markdown_ ? line : roff_line(format("`{}`", line))) + "\n";
        continue;
      }
      const auto command = line.substr(0, line.find_last_not_of("# ", comment) + 1);
      text_ += format("{}\n\\fB{}\\fR\n", roff_line(line.substr(comment)), roff_line(command));
    }
    text_ += is_markdown_ ? "```\n" : ".fi\n";
  }
  void table(std::string_view heading, const std::vector<HelpTerm>& terms = {}) {
    if (is_markdown_) text_ += format("\n| {} | Meaning |\n|---|---|\n", heading);
    for (const auto& each : terms) row(each.term, each.meaning);
  }
  void row(std::string_view term, std::string_view meaning) {
    text_ += is_markdown_ ? format("| `{}` | {} |\n", term, meaning)
                          : format(".TP\n\\fB{}\\fR\n{}\n", roff_line(term), roff_line(meaning));
  }
  const std::string& text() const { return text_; }

 private:
  bool is_markdown_;
  std::string text_;
};

std::string synopsis_of(const Command& command, const Catalog& catalog) {
  auto text = format("{} {}", program_name(catalog), command.name);
  for (const auto& operand : command.operands) {
    const auto name = format("{}{}", operand.name, command.takes_several ? "..." : "");
    text += operand.is_required ? format(" {}", name) : format(" [{}]", name);
  }
  return command.flags.empty() ? text : text + " [OPTIONS]";
}

/// An option that several commands take is described once, after the commands.
bool is_shared_option(std::string_view name) {
  return std::ranges::count_if(all_commands(), [&](const Command& command) {
           return std::ranges::count(command.flags, name) > 0;
         }) > 1;
}

void write_option(ManualWriter& page, const Flag& flag) {
  page.row(format("{}{}{}{}{}", flag.letter, flag.letter.empty() ? "" : ", ", flag.spelled(),
                  flag.type.empty() ? "" : " ", flag.type),
           flag.about);
}

void write_shared_options(ManualWriter& page) {
  std::set<std::string_view> names;
  for (const auto& command : all_commands())
    names.insert(command.flags.begin(), command.flags.end());
  page.section("Shared options");
  page.table("Option");
  for (const auto name : names) {
    if (is_shared_option(name)) write_option(page, flag_named(name));
  }
}

void write_command(ManualWriter& page, const Command& command, const Catalog& catalog) {
  page.subsection(command.name);
  page.paragraph(format("`{}`", synopsis_of(command, catalog)));
  page.paragraph(format("{}.", command.about));
  page.table("Argument");
  for (const auto& operand : command.operands) page.row(operand.name, operand.about);
  std::string shared;
  for (const auto name : command.flags) {
    const auto& flag = flag_named(name);
    if (is_shared_option(name)) {
      shared += format("{}`{}`", shared.empty() ? "" : ", ", flag.spelled());
    } else {
      write_option(page, flag);
    }
  }
  if (!shared.empty()) page.paragraph(format("Shared options: {}.", shared));
  if (!command.terms.empty()) {
    page.paragraph(format("Values of `{}`:", command.operands.front().name));
    page.table("Value", command.terms);
  }
  if (!command.notes.empty()) page.paragraph(command.notes);
  page.code(example_lines(command.examples, catalog));
}

void write_environment(ManualWriter& page) {
  page.section("Environment");
  page.paragraph(
      "The options of every command except `manual` can be set in the environment: "
      "`--check-determinism` is `LOGQUAKE_CHECK_DETERMINISM`. The command line takes precedence. "
      "Separate several values of `LOGQUAKE_SET` or `LOGQUAKE_DEFECT` with line breaks. An unknown "
      "variable that begins with `LOGQUAKE_` causes a warning.");
  page.table(
      "Variable",
      {{"LOGQUAKE_LIBRARY", "an additional folder of scenarios and lessons, searched first"},
       {"LOGQUAKE_SHARD_INDEX, LOGQUAKE_SHARD_COUNT",
        "the shard that a hunt runs, unless `--shard` is given"},
       {"GTEST_SHARD_INDEX, GTEST_TOTAL_SHARDS", "the shard, under GoogleTest"},
       {"TEST_SHARD_INDEX, TEST_TOTAL_SHARDS", "the shard, under Bazel"},
       {"SLURM_ARRAY_TASK_ID", "the shard, in a Slurm job array"},
       {"JOB_COMPLETION_INDEX",
        "the shard, in an indexed Kubernetes job; needs `LOGQUAKE_SHARD_COUNT`"},
       {"GITHUB_STEP_SUMMARY", "the file to which `--annotations github` appends the summary"},
       {"LC_ALL, LC_MESSAGES, LANG", "the default language of lessons"}});
}

}  // namespace

int manual_command(const Settings& settings, const Catalog& catalog) {
  const auto program = program_name(catalog);
  ManualWriter page(settings.format == "markdown");
  page.title(program, program_summary(catalog));
  page.section("Synopsis");
  page.paragraph(format("`{} COMMAND [ARGUMENTS] [OPTIONS]`", program));
  page.section("Description");
  for (const auto& paragraph : program_description(catalog)) page.paragraph(paragraph);
  page.table("Option",
             {{"-h, --help",
               "print the main uses, or the help of a command; `--help all` lists all commands"},
              {"--version", "print the version and, if known, the commit it was built from"}});
  page.section("Examples");
  page.code(example_lines(first_examples(), catalog));
  page.section("Commands");
  for (const auto& command : all_commands()) write_command(page, command, catalog);
  write_shared_options(page);
  page.section("Exit codes");
  page.table("Code", exit_code_terms());
  write_environment(page);
  page.section("Files");
  page.table(
      "Path",
      {{"store/", "one directory for each run, hunt or served session, unless `--out` is given"},
       {"store/latest", "a link to the most recent of them"}});
  print(page.text());
  return 0;
}

}  // namespace logquake::scenario
