#pragma once

// Findings, and what was and was not checked, as people and other programs read them. Texts of users stay texts in
// each: no escape sequence, no command, no element of somebody else.

#include "deploy/rules/coverage.h"
#include "deploy/rules/finding.h"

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

} // namespace halab::deploy::lint
