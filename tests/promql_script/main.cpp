// promql_script [--semantics=2.42|2.53|3.5|3] [--quiet] FILE...: runs PromQL test scripts.
//
// Prints each failure with file, line, what was expected and what there was; the last line, with --quiet the only one,
// is `N passed, N failed`.
// A file that cannot be read and a command that cannot be carried out count as failed. Exit code 1 if anything failed,
// 2 if it was called wrongly.

#include "promql_script/runner.h"

#include <cstdio>
#include <cstring>
#include <fstream>
#include <iterator>
#include <optional>
#include <sstream>
#include <string_view>
#include <utility>

using namespace halab::promql;

namespace {

constexpr char usage[] = "usage: promql_script [--semantics=2.42|2.53|3.5|3] [--quiet] FILE...\n";

/// Whose answers a flag asks for. What has to be switched on is on.
std::optional<Semantics> semanticsNamed(std::string_view flag)
{
    constexpr std::string_view name = "--semantics=";
    if (!flag.starts_with(name))
        return {};
    flag.remove_prefix(name.size());
    for (const auto& [version, semantics] : {std::pair{"2.42", Semantics::v2_42}, {"2.53", Semantics::v2_53},
             {"3.5", Semantics::v3_5}, {"3", Semantics::v3}}) {
        if (flag != version)
            continue;
        auto out = semantics;
        out.hasExperimentalFunctions = true;
        out.allowsDurationExpressions = out.mixesNumbersAndDurations;
        return out;
    }
    return {};
}

void printBlock(const char* name, const std::string& text)
{
    std::printf("  %s:\n", name);
    std::istringstream lines(text);
    for (std::string line; std::getline(lines, line);)
        std::printf("    %s\n", line.c_str());
}

void print(const char* file, const script::Outcome& outcome)
{
    for (const auto& failure : outcome.failures) {
        std::printf("%s:%d: %s\n", file, failure.line, failure.what.c_str());
        if (failure.expected.empty() && failure.got.empty())
            continue;
        printBlock("expected", failure.expected);
        printBlock("got", failure.got);
    }
    for (const int line : outcome.unchecked)
        std::printf("%s:%d: note: Prometheus 2.42 has no warnings and infos; only the values were compared\n", file, line);
}

} // namespace

int main(int argc, char** argv)
{
    auto options = script::scriptEngineOptions();
    bool quiet = false;
    std::vector<const char*> files;
    for (int i = 1; i < argc; ++i) {
        if (const auto named = semanticsNamed(argv[i]))
            options.semantics = *named;
        else if (std::strcmp(argv[i], "--quiet") == 0)
            quiet = true;
        else if (argv[i][0] != '-')
            files.push_back(argv[i]);
        else
            return std::fputs(usage, stderr), 2;
    }
    if (files.empty())
        return std::fputs(usage, stderr), 2;
    std::size_t passed = 0, failed = 0;
    for (const char* file : files) {
        std::ifstream in(file, std::ios::binary);
        const std::string text((std::istreambuf_iterator<char>(in)), {});
        if (!in.is_open() || in.bad()) {
            std::printf("%s: cannot be read: %s\n", file, std::strerror(errno));
            ++failed;
            continue;
        }
        const auto outcome = script::run(text, options);
        if (!quiet)
            print(file, outcome);
        passed += outcome.passed;
        failed += outcome.failures.size();
    }
    std::printf("%zu passed, %zu failed\n", passed, failed);
    return failed == 0 ? 0 : 1;
}
