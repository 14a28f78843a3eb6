#include "lint/tried_repairs.h"

#include "deploy/sources/rendering.h"
#include "lint/linter.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

namespace halab::lint {

namespace {

/// Limits how many repairs are tried one by one, because each trial reads the whole input again.
constexpr int singleTrialsMax = 20;

/// Returns `input` with other file contents. No reader of files knows labs, so their servers are updated in place.
deploy::DeploymentInput withFileTexts(const deploy::DeploymentInput& input, edit::FileTexts texts)
{
    if (!input.documents.empty()) // filled by the readers
        return deploy::rereadDeployment(input, std::move(texts));
    deploy::DeploymentInput out = input;
    out.files = std::move(texts);
    for (deploy::DeployedServer& server : out.deployment.servers) {
        for (deploy::ServerFile& file : server.files)
            if (const auto text = out.files.find(file.document.location.file);
                text != out.files.end() && text->second != input.files.at(text->first))
                file.document = deploy::makeDocument(text->second, file.document.location);
        server.prometheus.reset();
        server.alertmanager.reset();
    }
    deploy::readSetups(out.deployment);
    return out;
}

bool doRepairsWork(const deploy::DeploymentInput& input, const std::vector<CheckFinding>& before,
    const std::vector<CheckFinding*>& repaired)
{
    std::vector<edit::TextEdit> edits;
    edits.reserve(repaired.size());
    for (const CheckFinding* finding : repaired)
        edits.push_back(*finding->repair);
    auto texts = edit::withEdits(input.files, edits);
    if (!texts)
        return false;
    const deploy::DeploymentInput changed = withFileTexts(input, std::move(*texts));
    const auto isUnresolvedOrNew = [&](const CheckFinding& after) {
        const auto isSame = [&](const CheckFinding* finding) { // An insertion moves later findings, and may leave one
                                                               // about the next missing item at the same place.
            const bool isReplacement =
                !finding->repair->before.empty() && !finding->repair->after.contains(finding->repair->before);
            return finding->rule == after.rule && finding->location.file == after.location.file &&
                (finding->message == after.message || (isReplacement && finding->location == after.location));
        };
        return std::ranges::any_of(repaired, isSame) ||
            (after.severity == Severity::Error && !std::ranges::contains(before, after.rule, &CheckFinding::rule));
    };
    return changed.errors.size() <= input.errors.size() &&
        changed.deployment.servers.size() == input.deployment.servers.size() &&
        std::ranges::none_of(checkDeployment(changed), isUnresolvedOrNew);
}

} // namespace

std::vector<CheckFinding> keepTriedRepairs(const deploy::DeploymentInput& input, std::vector<CheckFinding> findings)
{
    std::map<std::string, std::vector<CheckFinding*>> byRule;
    for (CheckFinding& finding : findings) {
        if (finding.repair && !deploy::isToolOutput(input, finding.repair->location.file))
            byRule[finding.rule].push_back(&finding);
        else
            finding.repair.reset();
    }
    int singleTrials = 0;
    for (const auto& [rule, group] : byRule) {
        if (doRepairsWork(input, findings, group))
            continue;
        for (CheckFinding* finding : group)
            if (group.size() == 1 || ++singleTrials > singleTrialsMax || !doRepairsWork(input, findings, {finding}))
                finding->repair.reset();
    }
    return findings;
}

} // namespace halab::lint
