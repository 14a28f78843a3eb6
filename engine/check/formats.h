#pragma once

// Formats findings and coverage as text, JSON, SARIF, GitHub commands or JUnit XML. Every format escapes user-provided
// text, so that it cannot inject terminal escape sequences, workflow commands or XML elements.

#include "check/coverage.h"
#include "check/finding.h"
#include "check/rule.h"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

/// An output format that `halab check --format` can select.
struct Format {
    std::string_view name, about;
    std::string (*print)(const std::vector<Finding>& findings, const Coverage& coverage);
};

/// Formats each finding like a compiler diagnostic, "file:line:column: error: … [rule]", with the fix on the next line.
/// The coverage follows the findings.
std::string asText(const std::vector<Finding>& findings, const Coverage& coverage);
std::string asJson(const std::vector<Finding>& findings, const Coverage& coverage);
/// Formats the findings as SARIF 2.1.0, for code scanning.
std::string asSarif(const std::vector<Finding>& findings, const Coverage& coverage);
/// Formats the findings as GitHub Actions workflow commands, which annotate the changed lines.
std::string asGithub(const std::vector<Finding>& findings, const Coverage& coverage);
/// Formats the findings as JUnit XML. Errors become failed tests. Warnings, hints and gaps become skipped tests with a
/// reason.
std::string asJunit(const std::vector<Finding>& findings, const Coverage& coverage);

inline constexpr std::array<Format, 5> formats{{{"text", "as a compiler", asText}, {"json", "for scripts", asJson},
    {"sarif", "for code scanning", asSarif}, {"github", "beside the lines of a change on GitHub", asGithub},
    {"junit", "a test report, as GitLab shows it", asJunit}}};

/// The input of the SARIF, GitHub and JUnit renderers, independent of the command that produced the results.
struct Listing {
    /// Something that the command could not examine.
    struct Limit {
        Place place;
        std::string name, text;
    };

    std::string tool; ///< command name, such as "halab check"
    std::vector<Finding> findings;
    const Rule* (*ruleOf)(std::string_view id) = findRule; ///< must return a rule for the rule ID of every finding
    std::string done; ///< completes the label "Not …" of skipped items: "checked" or "tried"
    std::vector<Limit> limits = {};
    std::vector<std::string> notes = {}; ///< sentences that describe what was examined
    std::string summary = {}; ///< the notes and skipped items as human-readable lines
    std::string passed = {}; ///< name of the JUnit test case that is emitted if there are no findings
    /// False if the command could not evaluate anything. `placeholderTestName` then gives the reason.
    bool isJudged = true;
};
std::string sarifOf(const Listing& listing);
std::string githubOf(const Listing& listing);
std::string junitOf(const Listing& listing);

/// Formats a location as "conf/rules.yml:9:3".
std::string compilerPlace(const Place& place);
/// Wraps `text` into lines of at most 100 columns, unless a word is longer. The first line starts with `prefix`, and
/// the others are indented by its length.
std::string wrappedLines(const std::string& head, std::string_view text);

} // namespace halab::deploy::lint
