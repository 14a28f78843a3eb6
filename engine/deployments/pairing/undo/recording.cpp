// Adds a patch to the record.

#include "base/i18n.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "pairing/draft.h"
#include "pairing/undo/file_undo.h"
#include "pairing/undo/leftovers.h"
#include "pairing/undo/undo.h"

namespace halab::pairing {

namespace {

/// Returns false if no patch of `record` has added the file. Otherwise notes its new text, unless the user edited it.
bool updateAddedFile(UndoRecord& record, const std::string& path, const std::string& before, const std::string& after)
{
    bool isAdded = false;
    for (RecordedPatch& patch : record)
        if (const auto added = patch.addedFiles.find(path); added != patch.addedFiles.end()) {
            isAdded = true;
            if (added->second == digestFile(before))
                added->second = digestFile(after);
        }
    return isAdded;
}

} // namespace

std::string undoRecordPath(const PairOptions& options)
{
    return deploy::resolvePath(options.folder, deploy::pairRecordFileName);
}

void addUndoRecord(PairDraft& draft, const std::string& deploymentName)
{
    const std::string &folder = draft.options().folder, recordPath = undoRecordPath(draft.options());
    const edit::FileTexts& originals = draft.original().files;
    if (draft.result().files.empty())
        return;
    auto record = draft.exists(recordPath) ? parseUndoRecord(draft.text(recordPath), recordPath) : UndoRecord();
    if (!record)
        return draft.warn(I18n::tr("--undo cannot take this patch back. %1"), {record.error().toString()});
    RecordedPatch patch{.deployment = std::string(deploy::relativeToFolder(folder, deploymentName)),
        .machines = draft.options().machines,
        .errors = listFailedRules(draft.original())};
    for (const PairMember& member : draft.members())
        if (member.isNew)
            patch.kinds.insert(member->kind);
    for (const auto& [file, text] : draft.result().files) {
        const std::string path(deploy::relativeToFolder(folder, file));
        const auto old = originals.find(file);
        if (path.empty())
            return; // such a patch cannot be applied either
        if (old == originals.end()) {
            patch.addedFiles[path] = digestFile(text);
        } else if (old->second != text && !updateAddedFile(*record, path, old->second, text)) {
            patch.changedFiles[path] = recordFileUndo(file, old->second, text);
        }
    }
    record->push_back(std::move(patch));
    draft.write(
        recordPath, formatUndoRecord(*record), I18n::tr("With this record, halab pair --undo takes the pair back."));
}

} // namespace halab::pairing
