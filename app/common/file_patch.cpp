#include "common/file_patch.h"

#include "base/edit/annotated_line.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/text_file.h"
#include "common/output_folder.h"
#include "deploy/paths.h"
#include "host/loopback/file_transaction.h"
#include "host/world.h"

#include <QFileInfo>

#include <cstring>

namespace halab::app {

namespace {

/// Returns the absolute path without symbolic links. Its last components need not exist.
std::string toRealPath(const std::string& path)
{
    const QFileInfo info(QString::fromStdString(path.empty() ? "." : path));
    return info.exists() ? info.canonicalFilePath().toStdString()
                         : deploy::resolvePath(toRealPath(folderOf(path)), fileNameOf(path));
}

tl::unexpected<Error> failForFile(const std::string& pattern, const std::string& path)
{
    return fail(ErrorKind::InvalidInput, formatText(pattern, {path}));
}

} // namespace

std::string FilePatch::toUnifiedDiff() const
{
    std::string out;
    for (const auto& [path, file] : files)
        out += edit::formatUnifiedDiff(path, file.before, file.after);
    return out;
}

std::string FilePatch::summarize() const
{
    return joined(files, ", ", [](const auto& entry) {
        const File& file = entry.second;
        if (!file.before)
            return formatText(I18n::tr("%1 (new)"), {entry.first});
        int added = 0, removed = 0;
        for (const edit::DiffHunk& hunk :
            edit::findHunks(edit::splitLines(file.after), edit::splitLines(*file.before))) {
            added += hunk.to - hunk.from;
            removed += hunk.originalTo - hunk.originalFrom;
        }
        return entry.first + " +" + std::to_string(added) + (removed > 0 ? " -" + std::to_string(removed) : "");
    });
}

Status FilePatch::checkFiles() const
{
    const auto machine = makeMachineHost();
    for (const auto& entry : files) {
        const std::string path = deploy::resolvePath(folder, entry.first);
        const QFileInfo info(QString::fromStdString(path));
        const auto& before = entry.second.before;
        if (before ? machine->host().disk().read(path) != *before : info.exists() || info.isSymLink())
            return failForFile(
                I18n::tr("%1 has changed since it was read, so no file is changed. Open your files again."),
                entry.first);
        if (before && (!info.isWritable() || !info.permission(QFile::WriteOwner))) // root could write anyway
            return failForFile(I18n::tr("%1 is read-only, so no file is changed."), entry.first);
    }
    return {};
}

Result<std::string> FilePatch::apply() const
{
    HALAB_TRY(checkFiles());
    edit::FileTexts previous;
    FileChanges changes;
    for (const auto& entry : files) {
        changes.files[deploy::resolvePath(folder, entry.first)] = {entry.second.after};
        if (const auto& before = entry.second.before)
            previous[entry.first] = *before;
        else // a container reads it as another user, and it has no secret
            changes.files[deploy::resolvePath(folder, entry.first)].permissions = 0644;
    }
    auto backup = writeBackup(folder.empty() ? "." : folder, previous);
    HALAB_TRY(backup);
    if (const auto error = loopback::applyFileChangesInPlace(changes))
        return failForFile(I18n::tr("No file is changed: %1"), error->path + ": " + std::strerror(error->errorNumber));
    return deploy::resolvePath(folder, *backup);
}

edit::FileTexts readEncodedOriginals(const std::string& base, const edit::FileTexts& texts)
{
    const auto machine = makeMachineHost();
    edit::FileTexts out;
    for (const auto& [name, text] : texts)
        if (const auto path = deploy::resolvePath(base, name);
            machine->host().disk().size(path).value_or(text.size()) != text.size())
            if (auto bytes = machine->host().disk().read(path); bytes && decodeTextFile(*bytes) == text)
                out[name] = std::move(*bytes);
    return out;
}

Result<FilePatch> makeFilePatch(const OriginalFiles& originals, const edit::FileTexts& changed)
{
    FilePatch out{.folder = originals.folder};
    for (const auto& entry : changed) {
        const std::string &name = entry.first, &text = entry.second;
        const auto old = originals.texts.find(name);
        if (old != originals.texts.end() && old->second == text)
            continue;
        const std::string path(
            deploy::relativeToFolder(toRealPath(out.folder), toRealPath(deploy::resolvePath(originals.base, name))));
        if (path.empty())
            return failForFile(
                I18n::tr("%1 must change, but is outside the folder. Name a folder that holds all files."), name);
        if (old == originals.texts.end()) {
            out.files[path] = {std::nullopt, text};
            continue;
        }
        const std::string& bytes = originals.encoded.contains(name) ? originals.encoded.at(name) : old->second;
        const auto encoded = edit::encodeLikeOriginal(text, bytes);
        if (!encoded)
            return failForFile(I18n::tr("%1 cannot be patched. Save it as UTF-8, with LF or CRLF."), name);
        out.files[path] = {bytes, *encoded};
    }
    return out;
}

} // namespace halab::app
