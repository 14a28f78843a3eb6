#include "cli/check_output.h"

#include "check/formats.h"
#include "check/server_facts.h"
#include "common/terminal.h"
#include "deploy/paths.h"
#include "running/address.h"

#include <algorithm>
#include <set>

namespace halab::app {

namespace check_output {

/// Searches for .halab.yaml from the path `name` upwards, as far as the repository root. Returns its path, or an empty
/// string.
std::string findAccepted(const Disk& disk, const std::string& name)
{
    const auto start = disk.follow(name);
    std::string folder = !start ? std::string() : start->isRegular ? folderOf(start->path) : start->path;
    while (!folder.empty()) {
        std::string file = (folder == "/" ? "" : folder) + "/" + deploy::lint::acceptedFile;
        if (disk.follow(file))
            return file;
        if (folder == "/" || disk.follow(folder + "/.git"))
            break;
        folder = folderOf(folder);
    }
    return {};
}

std::string counted(std::size_t count, std::string_view one, std::string_view several)
{
    return std::to_string(count) + " " + std::string(count == 1 ? one : several);
}

std::string subjectOf(const deploy::Deployment& deployment)
{
    const auto servers = deployment.ofKind(deploy::Kind::Prometheus).size();
    const auto members = deployment.ofKind(deploy::Kind::Alertmanager).size();
    const std::string left = counted(servers, "Prometheus", "Prometheus servers");
    const std::string right = counted(members, "Alertmanager", "Alertmanagers");
    return members == 0 ? left : servers == 0 ? right : left + " and " + right;
}

/// Returns a text such as "1 error and 2 warnings". Omits severities below `failOn`.
std::string countedFindings(const std::vector<deploy::lint::Finding>& findings, deploy::lint::Severity failOn)
{
    using deploy::lint::Severity;
    std::vector<std::string> out;
    for (const Severity severity : {Severity::Error, Severity::Warning, Severity::Hint}) {
        const auto count = std::ranges::count(findings, severity, &deploy::lint::Finding::severity);
        const std::string name(deploy::lint::severityName(severity));
        if (count > 0 && severity <= failOn)
            out.push_back(counted(static_cast<std::size_t>(count), name, name + "s"));
    }
    return deploy::lint::spokenList(out);
}

} // namespace check_output

int complainOfCheck(const std::string& message)
{
    terminal::error("halab check", message);
    return 2;
}

std::string AcceptedFile::pathOf(const Disk& disk, const std::string& name) const
{
    const auto real = disk.follow(name);
    const std::string_view rest = real ? deploy::below(folder, real->path) : std::string_view();
    return rest.empty() ? deploy::tidyPath(name) : std::string(rest); // `name` may be an address rather than a file.
}

Result<AcceptedFile> readAcceptedFile(const Disk& disk, const std::vector<std::string>& names)
{
    const std::string file =
        check_output::findAccepted(disk, names.empty() || running::isAddress(names.front()) ? "." : names.front());
    if (file.empty())
        return AcceptedFile();
    const auto here = disk.follow(".");
    const std::string_view shorter = here ? deploy::below(here->path, file) : std::string_view();
    const auto text = disk.read(file);
    HALAB_TRY(text);
    auto entries = deploy::lint::readAccepted(*text, shorter.empty() ? file : std::string(shorter));
    HALAB_TRY(entries);
    return AcceptedFile{.folder = folderOf(file), .entries = std::move(*entries)};
}

Result<std::string> takeAccepted(const Disk& disk, const std::vector<std::string>& names,
    const deploy::Reading& reading, std::vector<deploy::lint::Finding>& findings)
{
    const auto file = readAcceptedFile(disk, names);
    HALAB_TRY(file);
    const std::string& folder = file->folder;
    if (folder.empty())
        return std::string();
    const auto pathOf = [&](const std::string& name) { return file->pathOf(disk, name); };
    const auto holdsFolder = [&](const std::string& name) {
        const auto real = disk.follow(name);
        return real && (real->path == folder || !deploy::below(real->path, folder).empty());
    };
    const bool isWhole = names.empty() ? holdsFolder(".") : std::ranges::any_of(names, holdsFolder);
    auto judged = deploy::lint::judge(
        file->entries, std::move(findings), {.reading = reading, .pathOf = pathOf, .isWhole = isWhole});
    findings = std::move(judged.findings);
    for (const Error& complaint : judged.complaints)
        terminal::error("halab check", complaint.toString());
    std::set<std::string> rules;
    for (const auto& one : judged.accepted)
        rules.insert(one.rule);
    std::string out;
    for (const auto& rule : rules)
        out += (out.empty() ? "" : ", ") + rule;
    return out;
}

int tellFindings(const deploy::Reading& reading, const std::vector<deploy::lint::Finding>& findings,
    const PassedOver& told, const CheckOutput& output)
{
    using namespace check_output;
    const bool isText = output.format == "text";
    const auto& deployment = reading.deployment;
    const auto* const used = std::ranges::find(deploy::lint::formats, output.format, &deploy::lint::Format::name);
    const auto coverage = deploy::lint::coverageOf(reading);
    if (findings.empty() && reading.errors.empty() && isText)
        terminal::line((told.accepted.empty() ? "No problems found in " : "No other problems found in ") +
            subjectOf(deployment) + (coverage.gaps.empty() ? "." : ", but not everything could be checked."));
    terminal::page(used->print(findings, coverage));
    if (!told.accepted.empty() && isText)
        terminal::line("Accepted in " + std::string(deploy::lint::acceptedFile) + ": " + told.accepted + ".");
    if (!told.meant.empty() && isText)
        terminal::line("The lab breaks these rules on purpose: " + told.meant + ".");
    const std::string reasons = countedFindings(findings, output.failOn);
    if (reasons.empty() && reading.errors.empty())
        return 0;
    // An unreadable file fails the check, because it may hide worse problems.
    const std::string broken = counted(reading.errors.size(), "file", "files") + " that cannot be read";
    std::string sum = reasons.empty() ? broken : reasons + " in " + subjectOf(deployment);
    if (!reasons.empty() && !reading.errors.empty())
        sum += ", and " + broken;
    terminal::error("halab check", sum);
    return 1;
}

} // namespace halab::app
