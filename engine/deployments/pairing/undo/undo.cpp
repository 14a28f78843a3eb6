#include "pairing/undo/undo.h"

#include "base/append_unique.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/text.h"
#include "convert/selection.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "pairing/platform.h"
#include "pairing/rollout/rollout.h"
#include "pairing/undo/file_undo.h"
#include "pairing/undo/leftovers.h"
#include "redact/messages.h"

#include <algorithm>
#include <map>
#include <set>

namespace halab::pairing {

namespace {

/// The places at which an undo has something to tell, as "FILE" or "FILE:LINE".
struct UndoRemarks {
    std::vector<std::string> dropped, missed;
};

std::string explainMissingRecord(const deploy::DeploymentInput& input, const std::string& path)
{
    if (input.unread.contains(path))
        return formatText(I18n::tr("%1 cannot be read. Make it a readable file inside the folder."), {path});
    for (const auto& entry : input.files)
        if (fileNameOf(entry.first) == deploy::pairRecordFileName)
            return formatText(I18n::tr("The record of your pair is %1. Name its folder."), {entry.first});
    if (hasSingleServer(input.deployment) && input.deployment.serversOfKind(ServerKind::Alertmanager).size() == 1)
        return I18n::tr("This is no pair, so there is nothing to take back.");
    return formatText(I18n::tr("%1 is missing, so HA Lab cannot tell your lines from those of the pair. HA Lab 1.5.0 "
                               "wrote no such record. Revert the commit that made the pair, or remove its lines and "
                               "files by hand. Then remove the second servers, and restart the first ones."),
        {path});
}

/// Takes one patch back in `texts`.
Status revertPatch(const deploy::DeploymentInput& input, const std::string& folder, const RecordedPatch& patch,
    edit::FileTexts& texts, UndoRemarks& remarks)
{
    const auto checkIsRead = [&](const std::string& file) -> Status {
        if (input.unread.contains(file))
            return refuse(I18n::tr("%1 cannot be read. Make it a readable file inside the folder."), {file});
        return {};
    };
    for (const auto& [path, digest] : patch.addedFiles) {
        const std::string file = deploy::resolvePath(folder, path);
        HALAB_TRY(checkIsRead(file));
        if (const auto removed = texts.extract(file); removed && digestFile(removed.mapped()) != digest)
            appendUnique(remarks.dropped, file);
    }
    for (const auto& [path, undo] : patch.changedFiles) {
        const std::string file = deploy::resolvePath(folder, path);
        HALAB_TRY(checkIsRead(file));
        const auto text = texts.find(file);
        if (text == texts.end()) {
            appendUnique(remarks.missed, file);
            continue;
        }
        const auto currentLine = [&](int line) { return edit::followLine(text->second, input.files.at(file), line); };
        auto reverted = revertFile(file, text->second, undo);
        HALAB_TRY(reverted);
        constexpr std::size_t placesMax = 8;
        for (std::size_t i = 0; i < std::min(reverted->missedLines.size(), placesMax); ++i)
            appendUnique(remarks.missed, file + ":" + std::to_string(currentLine(reverted->missedLines[i])));
        text->second = std::move(reverted->text);
    }
    return {};
}

/// Returns the options with which each deployment of the record was paired, by its name.
std::map<std::string, PairOptions> groupByDeployment(const UndoRecord& record, const std::string& folder)
{
    std::map<std::string, PairOptions> out;
    std::string name;
    for (const RecordedPatch& patch : record) {
        if (out.empty() || !patch.kinds.empty()) // a pair may have another name than its first server had
            name = patch.deployment.empty() ? "" : deploy::resolvePath(folder, patch.deployment);
        PairOptions& options = out.try_emplace(name, PairOptions{.folder = folder, .kinds = {}}).first->second;
        options.kinds.insert(patch.kinds.begin(), patch.kinds.end());
        if (!patch.machines.empty())
            options.machines = patch.machines;
    }
    return out;
}

/// Checks one deployment of `restored`, and adds the steps that lead to it from `input`.
Status addWayBack(const deploy::DeploymentInput& input, deploy::DeploymentInput& restored, const std::string& name,
    const PairOptions& options, const std::set<std::string>& oldErrors, PairResult& result)
{
    restored.options.deploymentName = name;
    auto selected = convert::selectDeployment(restored);
    if (!selected) {
        restored.options.deploymentName = input.options.deploymentName;
        selected = convert::selectDeployment(restored);
    }
    HALAB_TRY(selected);
    PairDraft draft(restored, selected->deployment, options);
    const bool hasBoth =
        !draft.members(ServerKind::Prometheus).empty() && !draft.members(ServerKind::Alertmanager).empty();
    draft.result().deployment = result.deployment = selected->deployment;
    const auto platform = hasBoth ? choosePlatform(draft) : deploy::refuseToChange(selected->name);
    for (const auto& [file, text] : input.files)
        draft.write(file, text, {});
    draft.reread();
    HALAB_TRY(checkForLeftovers(draft, selected->deployment, oldErrors));
    if (hasBoth) { // The heartbeat's is the only receiver that a pair adds.
        const auto& paired = draft.first(ServerKind::Alertmanager)->alertmanager;
        const auto& single = selected->deployment.serversOfKind(ServerKind::Alertmanager).front()->alertmanager;
        if (paired && single && paired->receivers.size() > single->receivers.size())
            draft.warn(I18n::tr("The heartbeat stops, so its service will page. Pause or delete that check first."));
    }
    auto steps = platform ? describeUndoSteps(**platform) : std::vector<RolloutStep>();
    if (steps.empty())
        steps = {{.text = I18n::tr("Deploy the changed files. Remove the servers that they no longer have.")}};
    result.rollout.append_range(steps);
    for (const std::string& warning : draft.result().warnings)
        appendUnique(result.warnings, warning);
    for (const std::string& note : draft.result().notes)
        appendUnique(result.notes, note);
    return {};
}

Result<PairResult> buildUndo(const deploy::DeploymentInput& input, const PairOptions& options)
{
    const std::string recordPath = undoRecordPath(options);
    if (!input.files.contains(recordPath))
        return refuse("%1", {explainMissingRecord(input, recordPath)});
    const auto record = parseUndoRecord(input.files.at(recordPath), recordPath);
    HALAB_TRY(record);
    edit::FileTexts texts = input.files;
    texts.erase(recordPath);
    UndoRemarks remarks;
    for (std::size_t count = record->size(); count > 0; --count)
        HALAB_TRY(revertPatch(input, options.folder, record->at(count - 1), texts, remarks));

    PairResult result;
    for (const auto& [file, text] : input.files) {
        if (!texts.contains(file))
            result.removedFiles.insert(file);
        else if (texts.at(file) != text)
            result.files[file] = texts.at(file);
    }
    if (!remarks.dropped.empty())
        result.warnings.push_back(
            formatText(I18n::tr("Your edits in what the pair added are dropped: %1. --apply backs them up."),
                {joined(remarks.dropped)}));
    const auto missed =
        formatText(I18n::tr("A change of the pair was edited or moved, so take it back by hand. Look at %1."),
            {joined(remarks.missed)});
    if (!remarks.missed.empty())
        result.warnings.push_back(missed);
    auto restored = deploy::rereadDeployment(input, std::move(texts));
    for (const auto& [name, recorded] : groupByDeployment(*record, options.folder)) {
        auto added = addWayBack(input, restored, name, recorded, record->front().errors, result);
        if (!added && !remarks.missed.empty())
            added.error().message += ' ' + missed;
        HALAB_TRY(added);
    }
    result.headline = std::ranges::all_of(*record, [](const RecordedPatch& patch) { return patch.kinds.empty(); })
        ? I18n::tr("The patch takes back the recorded changes. They added no server, so all servers stay.")
        : I18n::tr("The patch takes the pair back. The data of the second servers stays.");
    return result;
}

} // namespace

PairResult planUndo(const deploy::DeploymentInput& input, const PairOptions& options)
{
    auto result = buildUndo(input, options);
    if (!result)
        return {.problem = redact::redactMessage(result.error().toString(), redact::findSecretsInFiles(input.files))};
    return std::move(*result);
}

} // namespace halab::pairing
