#pragma once

// Formats findings and coverage as text, JSON, SARIF, GitHub commands or JUnit XML. Every format escapes user-provided
// text, so that it cannot inject terminal escape sequences, workflow commands or XML elements.

#include "lint/coverage.h"
#include "lint/finding.h"
#include "lint/rule.h"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace halab::lint {

/// An output format that `halab check --format` can select.
struct CheckOutputFormat {
    std::string_view name, description;
    std::string (*print)(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage);
};

/// Formats each finding like a compiler diagnostic, "file:line:column: error: … [rule]", with the fix and the exercise
/// that teaches it on the next lines. Ends with a summary of what was and was not checked.
std::string formatAsText(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage);
/// Like formatAsText(), but lists only the five most important gaps, without the rules that they affect. Only the
/// first finding names its exercise.
std::string formatAsBriefText(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage);
std::string formatAsJson(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage);
/// Formats the findings as SARIF 2.1.0, for code scanning.
std::string formatAsSarif(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage);
/// Formats the findings as GitHub Actions workflow commands, which annotate the changed lines.
std::string formatAsGithub(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage);
/// Formats the findings as JUnit XML. Errors become failed tests. Warnings, hints and anything that could not be
/// checked become skipped tests with a reason.
std::string formatAsJunit(const std::vector<CheckFinding>& findings, const CheckCoverage& coverage);

inline constexpr std::array<CheckOutputFormat, 5> outputFormats{{{"text", "as a compiler", formatAsText},
    {"json", "for scripts", formatAsJson}, {"sarif", "for code scanning", formatAsSarif},
    {"github", "beside the lines of a change on GitHub", formatAsGithub},
    {"junit", "a test report, as GitLab shows it", formatAsJunit}}};

/// The input of the SARIF, GitHub and JUnit renderers, independent of the command that produced the results.
struct CiReport {
    /// Something that the command could not examine.
    struct SkippedItem {
        SourceLocation location;
        std::string name, text;
    };

    std::string tool; ///< command name, such as "halab check"
    std::vector<CheckFinding> findings;
    /// Looks up a lint rule by its ID. It must not return nullptr for any rule ID in `findings`.
    const LintRule* (*lookUpRule)(std::string_view id) = findRule;
    /// The verb in the label of skipped items: "checked" gives "Not checked", and "tried" gives "Not tried".
    std::string actionVerb;
    std::vector<SkippedItem> skippedItems = {};
    std::vector<std::string> notes = {}; ///< sentences that describe what was examined
    std::string summary = {}; ///< the notes and skipped items as human-readable lines
    std::string placeholderTestName = {}; ///< name of the JUnit test case that is emitted if there are no findings
    /// False if the command could not evaluate anything. `placeholderTestName` then gives the reason.
    bool hasVerdict = true;
};
std::string renderSarif(const CiReport& report);
std::string renderGithubCommands(const CiReport& report);
std::string renderJunit(const CiReport& report);

/// Adds an error for each file that could not be parsed and has none yet. In the text format, the command prints these.
std::vector<CheckFinding> withBrokenFiles(std::vector<CheckFinding> findings, const std::vector<Error>& brokenFiles);

/// Formats a location as "conf/rules.yml:9:3".
std::string formatCompilerLocation(const SourceLocation& location);

} // namespace halab::lint
