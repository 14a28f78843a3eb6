#pragma once

// Findings, and what was and was not checked, as people and other programs read them. Texts of users stay texts in
// each: no escape sequence, no command, no element of somebody else.

#include "check/coverage.h"
#include "check/finding.h"
#include "check/rule.h"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy::lint {

struct Format {
    std::string_view name, about;
    std::string (*print)(const std::vector<Finding>& findings, const Coverage& coverage);
};

/// As a compiler: "file:line:column: error: … [rule]", and the fix below. The coverage follows the findings.
std::string asText(const std::vector<Finding>& findings, const Coverage& coverage);
std::string asJson(const std::vector<Finding>& findings, const Coverage& coverage);
/// SARIF 2.1.0, for code scanning.
std::string asSarif(const std::vector<Finding>& findings, const Coverage& coverage);
/// Commands of GitHub's runners, which show findings beside the changed lines.
std::string asGithub(const std::vector<Finding>& findings, const Coverage& coverage);
/// Errors fail, warnings, hints and gaps are skipped tests with a reason.
std::string asJunit(const std::vector<Finding>& findings, const Coverage& coverage);

inline constexpr std::array<Format, 5> formats{{{"text", "as a compiler", asText}, {"json", "for scripts", asJson},
    {"sarif", "for code scanning", asSarif}, {"github", "beside the lines of a change on GitHub", asGithub},
    {"junit", "a test report, as GitLab shows it", asJunit}}};

/// What the three formats of pipelines need of a report, whichever command has made it.
struct Listing {
    /// Something that was not looked at.
    struct Limit {
        Place place;
        std::string name, text;
    };

    std::string tool; ///< "halab check"
    std::vector<Finding> findings;
    const Rule* (*ruleOf)(std::string_view id) = findRule; ///< knows that of each finding
    std::string done; ///< what the limits were not: "checked", "tried"
    std::vector<Limit> limits = {};
    std::vector<std::string> notes = {}; ///< on what was looked at
    std::string summary = {}; ///< notes and limits as lines for people
    std::string passed = {}; ///< the name of the test that passes where nothing was found
    bool isJudged = true; ///< false: the command could judge nothing, and `passed` says why
};
std::string sarifOf(const Listing& listing);
std::string githubOf(const Listing& listing);
std::string junitOf(const Listing& listing);

/// "conf/rules.yml:9:3"
std::string compilerPlace(const Place& place);
/// Lines of at most 100 columns, unless a word is longer. The first one begins with `head`, the others with as many
/// blanks.
std::string wrappedLines(const std::string& head, std::string_view text);

} // namespace halab::deploy::lint
