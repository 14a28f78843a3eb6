#include "lint/accepted.h"

#include "base/yaml.h"
#include "deploy/paths.h"
#include "lint/finding_message.h"
#include "lint/rule.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <optional>
#include <utility>

namespace halab::lint {

namespace {

bool isFindingAboutServer(const CheckFinding& finding, const std::string& node, const deploy::Deployment& deployment)
{
    return isAmongSubjects(node, finding.subjects) ||
        std::ranges::any_of(deployment.servers, [&](const deploy::DeployedServer& server) {
            return server.name == node && server.location == finding.location;
        });
}

Error acceptFileError(const SourceLocation& location, std::string message)
{
    return {.kind = ErrorKind::InvalidInput,
        .message = std::move(message),
        .file = location.file,
        .line = location.line,
        .column = location.column};
}

/// Formats an entry of the list of accepted findings as "RULE for SERVER in PATH", omitting empty parts. Example:
/// "single for alertmanager-2 in clusters/test".
std::string formatAcceptEntry(const AcceptEntry& entry)
{
    return entry.rule + (entry.node.empty() ? "" : " for " + entry.node) +
        (entry.path.empty() ? "" : " in " + entry.path);
}

/// Returns true if this run of `halab check` covers the lint rule and the files named by `entry`, an accepted finding
/// in .halab.yaml. Only then can an entry that matches no finding be reported as stale.
bool isCoveredByCheck(const AcceptEntry& entry, const AcceptScope& scope)
{
    const LintRule* rule = findRule(entry.rule);
    if (rule == nullptr || rule->check == nullptr)
        return false; // The rule cannot be evaluated on files.
    return scope.coversWholeFolder ||
        (!entry.path.empty() && std::ranges::any_of(scope.input.files, [&](const auto& file) {
            return matchesAcceptPattern(entry.path, scope.relativePathOf(file.first));
        }));
}

Result<AcceptEntry> parseAcceptEntry(const yaml::Node& node, const std::string& file)
{
    yaml::Complaints errors(file);
    yaml::Map map(node, "entry of accept", errors);
    AcceptEntry out;
    map.string("rule", out.rule);
    map.string("drill", out.drill);
    map.string("path", out.path);
    map.string("node", out.node);
    map.string("reason", out.reason);
    map.finish();
    out.location = deploy::locationOf(node, file);
    if (!errors.empty())
        return std::unexpected(errors.all().front());
    if (out.rule.empty() && out.drill.empty())
        return std::unexpected(acceptFileError(out.location,
            "rule is missing: name the rule whose findings you accept, or with drill a finding of halab drill"));
    if (!out.drill.empty() && (!out.rule.empty() || !out.node.empty()))
        return std::unexpected(
            acceptFileError(out.location, "an entry with drill cannot have rule or node: write two entries"));
    if (out.reason.empty())
        return std::unexpected(
            acceptFileError(out.location, "reason is missing: say why you accept " + out.rule + out.drill));
    if (!out.path.empty())
        out.path = deploy::normalizePath(out.path);
    return out;
}

} // namespace

Result<std::vector<AcceptEntry>> parseAcceptEntries(std::string_view text, const std::string& file)
{
    const auto root = yaml::load(text, file);
    HALAB_TRY(root);
    yaml::Complaints errors(file);
    yaml::Map map(*root, "file", errors);
    std::vector<AcceptEntry> out;
    std::optional<Error> error;
    map.read("accept", [&](const yaml::Node& list) {
        if (list.kind != yaml::Node::Kind::Sequence && !list.isNull())
            error = acceptFileError(
                deploy::locationOf(list, file), "accept must be a list of entries with rule and reason");
        for (const yaml::Node& item : list.items) {
            auto entry = parseAcceptEntry(item, file);
            if (entry)
                out.push_back(std::move(*entry));
            else if (!error)
                error = entry.error();
        }
    });
    map.finish();
    if (!errors.empty())
        return std::unexpected(errors.all().front());
    if (error)
        return std::unexpected(*error);
    return out;
}

bool matchesAcceptPattern(std::string_view pattern, std::string_view path)
{
    while (!pattern.empty() && pattern.front() != '*') {
        if (path.empty() || path.front() != pattern.front())
            return false;
        pattern.remove_prefix(1);
        path.remove_prefix(1);
    }
    if (pattern.empty())
        return path.empty() || path.front() == '/';
    for (std::size_t skipped = 0; skipped <= path.size(); ++skipped)
        if (matchesAcceptPattern(pattern.substr(1), path.substr(skipped)))
            return true;
    return false;
}

AcceptResult applyAcceptEntries(
    const std::vector<AcceptEntry>& entries, std::vector<CheckFinding> findings, const AcceptScope& scope)
{
    AcceptResult out;
    std::vector<bool> areUsed(entries.size());
    for (CheckFinding& finding : findings) {
        const std::string path = scope.relativePathOf(finding.location.file);
        bool isAccepted = false;
        for (std::size_t i = 0; i < entries.size(); ++i) {
            const AcceptEntry& entry = entries[i];
            if (entry.rule != finding.rule || (!entry.path.empty() && !matchesAcceptPattern(entry.path, path)) ||
                (!entry.node.empty() && !isFindingAboutServer(finding, entry.node, scope.input.deployment)))
                continue;
            areUsed[i] = isAccepted = true;
        }
        (isAccepted ? out.accepted : out.findings).push_back(std::move(finding));
    }
    for (std::size_t i = 0; i < entries.size(); ++i)
        if (entries[i].drill.empty() && findRule(entries[i].rule) == nullptr)
            out.staleEntries.push_back(acceptFileError(entries[i].location,
                "there is no rule " + entries[i].rule + "; halab check --explain lists all rules"));
        else if (!areUsed[i] && isCoveredByCheck(entries[i], scope))
            out.staleEntries.push_back(acceptFileError(entries[i].location,
                formatAcceptEntry(entries[i]) + " no longer occurs, so you can remove this entry"));
    return out;
}

} // namespace halab::lint
