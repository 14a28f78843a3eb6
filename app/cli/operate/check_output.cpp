#include "cli/operate/check_output.h"

#include "base/text.h"
#include "base/text_file.h"
#include "base/text_wrap.h"
#include "base/unzip.h"
#include "common/next_command.h"
#include "common/terminal.h"
#include "convert/selection.h"
#include "deploy/paths.h"
#include "lint/formats.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "observe/address.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

namespace halab::app {

namespace {

/// In order of precedence.
constexpr std::array<const char*, 2> acceptFileNames{lint::acceptFileName, ".halab.yml"};

/// Searches for .halab.yaml from the path `name` upwards, as far as the repository root. Returns its path, or an empty
/// string.
std::string findAcceptedFile(const Disk& disk, const std::string& name)
{
    const auto start = disk.follow(name);
    std::string folder = !start ? std::string() : start->isRegular ? folderOf(start->path) : start->path;
    while (!folder.empty()) {
        for (const char* fileName : acceptFileNames)
            if (std::string file = (folder == "/" ? "" : folder) + "/" + fileName; disk.follow(file))
                return file;
        if (folder == "/" || disk.follow(folder + "/.git"))
            break;
        folder = folderOf(folder);
    }
    return {};
}

/// Returns the real path of `name`, which may be a file inside a zip: "cluster.zip/compose.yaml".
std::optional<std::string> resolveInputPath(const Disk& disk, const std::string& name)
{
    if (const auto resolved = disk.follow(name))
        return resolved->path;
    for (auto zip = folderOf(name); zip.size() > 1; zip = folderOf(zip))
        if (const auto resolved = disk.follow(zip); resolved && hasZipExtension(zip))
            return resolved->path + name.substr(zip.size());
    return std::nullopt;
}

Result<AcceptedFindingsFile> parseAcceptedFile(
    const std::string& bytes, const std::string& name, const std::string& folder)
{
    auto entries = lint::parseAcceptEntries(decodeTextFile(bytes), name);
    HALAB_TRY(entries);
    return AcceptedFindingsFile{
        .folder = folder, .fileName = std::string(fileNameOf(name)), .entries = std::move(*entries)};
}

std::string formatCountWithNoun(std::size_t count, std::string_view singular, std::string_view plural)
{
    return std::to_string(count) + " " + std::string(count == 1 ? singular : plural);
}

std::string formatServerCounts(const deploy::Deployment& deployment)
{
    const auto prometheusCount = deployment.serversOfKind(deploy::ServerKind::Prometheus).size();
    const auto alertmanagerCount = deployment.serversOfKind(deploy::ServerKind::Alertmanager).size();
    const std::string prometheusText = formatCountWithNoun(prometheusCount, "Prometheus", "Prometheus servers");
    const std::string alertmanagerText = formatCountWithNoun(alertmanagerCount, "Alertmanager", "Alertmanagers");
    if (prometheusCount + alertmanagerCount == 0)
        return "this part of a deployment";
    return alertmanagerCount == 0 ? prometheusText
        : prometheusCount == 0    ? alertmanagerText
                                  : prometheusText + " and " + alertmanagerText;
}

/// Returns a text such as "1 error and 2 warnings".
std::string formatFindingCounts(const std::vector<lint::CheckFinding>& findings)
{
    using lint::Severity;
    std::vector<std::string> out;
    for (const Severity severity : {Severity::Error, Severity::Warning, Severity::Hint}) {
        const auto count = std::ranges::count(findings, severity, &lint::CheckFinding::severity);
        const std::string name(lint::severityName(severity));
        if (count > 0)
            out.push_back(formatCountWithNoun(static_cast<std::size_t>(count), name, name + "s"));
    }
    return lint::joinWithAnd(out);
}

/// Returns the number of rows that `text` takes at least in a terminal of this width.
std::size_t countTerminalRows(const std::string& text, int columns)
{
    std::size_t out = 0;
    for (const std::string& line : splitAt(text, '\n'))
        out += wrapText(line, columns, 0).size();
    return out;
}

/// Prints the findings as text, the most severe first. Repeats that one at the end if a terminal may have scrolled it
/// away.
void printTextFindings(std::vector<lint::CheckFinding> findings, const lint::CheckCoverage& coverage, bool isVerbose)
{
    constexpr std::size_t visibleRowsMax = 17; // Of 24. The counts, the next command and the prompt follow.
    std::ranges::stable_sort(findings, {}, &lint::CheckFinding::severity);
    auto text = isVerbose ? lint::formatAsText(findings, coverage) : lint::formatAsBriefText(findings, coverage);
    if (const auto columns = terminal::columns();
        columns && !findings.empty() && countTerminalRows(text, *columns) > visibleRowsMax)
        text += "\nStart with this:\n" + lint::formatAsBriefText({findings.front()}, {});
    if (!terminal::supportsColour())
        return terminal::page(text);
    // The formatter has escaped all control characters of the user's text.
    replaceAll(text, ": error: ", ": \033[0;31merror\033[0m: ");
    replaceAll(text, ": warning: ", ": \033[0;33mwarning\033[0m: ");
    terminal::colouredPage(text);
}

/// Returns the line that ends the text report with a command to run next, or an empty string if there is none.
std::string suggestAfterCheck(const deploy::DeploymentInput& input, const std::vector<lint::CheckFinding>& findings)
{
    const bool isSingle = std::ranges::contains(findings, lint::singleReplica.id, &lint::CheckFinding::rule);
    if (std::string pair = isSingle ? suggestPair(input) : ""; !pair.empty())
        return pair;
    if (!findings.empty())
        return "To learn more: halab check --explain " +
            std::ranges::min_element(findings, {}, &lint::CheckFinding::severity)->rule + "\n";
    const bool canDrill = !input.options.arguments.empty() && input.errors.empty() && convert::selectDeployment(input);
    return canDrill ? "To simulate failures: halab drill " + input.options.arguments + "\n" : "";
}

} // namespace

int reportCheckError(const std::string& message)
{
    terminal::error("halab check", message);
    return 2;
}

std::string AcceptedFindingsFile::relativePath(const Disk& disk, const std::string& name) const
{
    const auto resolved = resolveInputPath(disk, name);
    const std::string_view relative = resolved ? deploy::relativeToFolder(folder, *resolved) : std::string_view();
    // `name` may be an address rather than a file.
    return relative.empty() ? deploy::normalizePath(name) : std::string(relative);
}

Result<AcceptedFindingsFile> readAcceptedFile(const Disk& disk, const std::vector<std::string>& names)
{
    if (!names.empty() && hasZipExtension(names.front())) {
        const auto& name = names.front();
        const auto zip = disk.read(name).and_then(unzip); // The deployment reader reports a broken zip.
        for (const char* fileName : acceptFileNames)
            if (zip && zip->files.contains(fileName))
                return parseAcceptedFile(
                    zip->files.at(fileName), name + "/" + fileName, resolveInputPath(disk, name).value_or(name));
    }
    const std::string file = findAcceptedFile(
        disk, names.empty() || names.front() == "-" || observe::hasHttpScheme(names.front()) ? "." : names.front());
    if (file.empty())
        return AcceptedFindingsFile();
    const auto workingFolder = disk.follow(".");
    const std::string_view relative =
        workingFolder ? deploy::relativeToFolder(workingFolder->path, file) : std::string_view();
    const auto text = disk.read(file);
    HALAB_TRY(text);
    return parseAcceptedFile(*text, relative.empty() ? file : std::string(relative), folderOf(file));
}

Result<SuppressedRules> removeAcceptedFindings(const Disk& disk, const std::vector<std::string>& names,
    const deploy::DeploymentInput& input, std::vector<lint::CheckFinding>& findings)
{
    const auto file = readAcceptedFile(disk, names);
    HALAB_TRY(file);
    const std::string& folder = file->folder;
    if (folder.empty())
        return SuppressedRules();
    const auto pathOf = [&](const std::string& name) { return file->relativePath(disk, name); };
    const auto containsFolder = [&](const std::string& name) {
        const auto resolved = disk.follow(name);
        return resolved && (resolved->path == folder || !deploy::relativeToFolder(resolved->path, folder).empty());
    };
    const bool coversFolder = names.empty() ? containsFolder(".") : std::ranges::any_of(names, containsFolder);
    auto judged = lint::applyAcceptEntries(file->entries, std::move(findings),
        {.input = input, .relativePathOf = pathOf, .coversWholeFolder = coversFolder});
    findings = std::move(judged.findings);
    for (const Error& complaint : judged.staleEntries)
        terminal::error("halab check", complaint.toString());
    std::set<std::string> rules;
    for (const auto& finding : judged.accepted)
        rules.insert(finding.rule);
    std::string out;
    for (const auto& rule : rules)
        out += (out.empty() ? "" : ", ") + rule;
    return SuppressedRules{.accepted = out, .acceptFileName = file->fileName};
}

int printCheckFindings(const deploy::DeploymentInput& input, const std::vector<lint::CheckFinding>& findings,
    const SuppressedRules& suppressed, const CheckOutputOptions& output, std::vector<std::string> conclusions)
{
    const bool isText = output.format == "text";
    const auto& deployment = input.deployment;
    const auto* const formatter = std::ranges::find(lint::outputFormats, output.format, &lint::CheckOutputFormat::name);
    auto coverage = lint::coverageOf(input);
    coverage.conclusions = std::move(conclusions);
    if (findings.empty() && input.errors.empty() && isText && !coverage.groups.empty())
        terminal::line((suppressed.accepted.empty() ? "No problems found in " : "No other problems found in ") +
            formatServerCounts(deployment) + (coverage.gaps.empty() ? "." : ", but not everything could be checked."));
    if (isText)
        printTextFindings(findings, coverage, output.isVerbose);
    else
        terminal::verbatim(formatter->print(findings, coverage));
    if (!suppressed.accepted.empty() && isText)
        terminal::line("Accepted in " + suppressed.acceptFileName + ": " + suppressed.accepted + ".");
    if (!suppressed.intentional.empty() && isText)
        terminal::line("The lab breaks these rules on purpose: " + suppressed.intentional + ".");
    const bool fails = std::ranges::any_of(
        findings, [&](const lint::CheckFinding& finding) { return finding.severity <= output.failOn; });
    const std::string reasons = formatFindingCounts(findings);
    if (isText && !fails && input.errors.empty() && !findings.empty())
        terminal::line("Found " + reasons + " in " + formatServerCounts(deployment) + ".");
    if (isText)
        terminal::page(suggestAfterCheck(input, findings));
    if (!fails && input.errors.empty()) {
        const auto doubts = std::size_t(std::ranges::count_if(findings, &lint::CheckFinding::isUncertainError));
        return doubts == 0 ? 0
                           : reportCheckError(formatCountWithNoun(doubts, "possible error", "possible errors") +
                                 ", marked \"This is not certain\". Supply what is missing, or accept the finding.");
    }
    // An unreadable file fails the check, because it may hide worse problems.
    const std::string broken = formatCountWithNoun(input.errors.size(), "file", "files") + " that cannot be read";
    std::string summary = reasons.empty() ? broken : reasons + " in " + formatServerCounts(deployment);
    if (!reasons.empty() && !input.errors.empty())
        summary += ", and " + broken;
    terminal::error("halab check", summary);
    return 1;
}

} // namespace halab::app
