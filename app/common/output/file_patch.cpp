#include "common/file_patch.h"

#include "base/edit/annotated_line.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/shell_quote.h"
#include "base/text_file.h"
#include "common/output_folder.h"
#include "deploy/paths.h"
#include "host/loopback/file_transaction.h"
#include "host/world.h"

#include <QDir>
#include <QFileInfo>

#include <cstring>
#include <sys/stat.h>
#include <unistd.h>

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

/// Returns true if `folder` is in a git repository, and is not its top.
bool isRepositorySubfolder(const std::string& folder)
{
    const std::string start = toRealPath(folder);
    for (std::string path = start; !path.empty() && path != "/"; path = folderOf(path))
        if (QFileInfo::exists(QString::fromStdString(path + "/.git")))
            return path != start;
    return false;
}

/// Removes the folders of `path` that are empty, up to but not including `root`.
void removeEmptyFolders(const std::string& root, const std::string& path)
{
    std::string folder = folderOf(path);
    while (!folder.empty() && QDir().rmdir(QString::fromStdString(deploy::resolvePath(root, folder))))
        folder = folderOf(folder);
}

} // namespace

std::string FilePatch::toUnifiedDiff() const
{
    std::string out;
    for (const auto& [path, file] : files)
        out += edit::formatUnifiedDiff(path, file.before, file.isRemoved ? std::nullopt : std::optional(file.after));
    return out;
}

std::string FilePatch::formatGitCommand() const
{
    // The diff has no "diff --git" lines, so git starts its paths at -C rather than at the top of the repository. But
    // it then guesses how many components to strip, and errs if a path begins like the subfolder.
    return "git " + (folder.empty() ? "" : "-C " + quotedForShell(folder) + " ") + "apply" +
        (isRepositorySubfolder(folder) ? " -p1" : "");
}

std::string FilePatch::describeGitRisk() const
{
    std::vector<std::string> paths;
    for (const auto& [path, file] : files) {
        struct stat status { };
        if (file.before && !file.isRemoved && ::stat(deploy::resolvePath(folder, path).c_str(), &status) == 0 &&
            ((status.st_mode & S_IROTH) == 0 || status.st_uid != ::geteuid()))
            paths.push_back(path);
    }
    if (paths.empty())
        return {};
    return formatText(I18n::tr("git apply resets the mode and owner of %1. --apply keeps them."), {joined(paths)});
}

std::string FilePatch::summarize() const
{
    return joined(files, ", ", [](const auto& entry) {
        const File& file = entry.second;
        if (!file.before)
            return formatText(I18n::tr("%1 (new)"), {entry.first});
        if (file.isRemoved)
            return formatText(I18n::tr("%1 (removed)"), {entry.first});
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
    std::vector<std::string> newFiles;
    for (const auto& [path, file] : files) {
        FileChange& change = changes.files[deploy::resolvePath(folder, path)];
        if (!file.isRemoved)
            change.content = file.after;
        if (file.before) {
            previous[path] = *file.before;
        } else {
            change.permissions = 0644; // a container reads it as another user, and it has no secret
            newFiles.push_back(path);
        }
    }
    auto backup = writeBackup(folder.empty() ? "." : folder, previous, newFiles);
    HALAB_TRY(backup);
    if (const auto error = loopback::applyFileChangesInPlace(changes))
        return failForFile(I18n::tr("No file is changed: %1"), error->path + ": " + std::strerror(error->errorNumber));
    for (const auto& [path, file] : files)
        if (file.isRemoved)
            removeEmptyFolders(folder, path);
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

Result<FilePatch> makeFilePatch(
    const OriginalFiles& originals, const edit::FileTexts& changed, const std::set<std::string>& removed)
{
    FilePatch out{.folder = originals.folder};
    const auto bytesOf = [&](const std::string& name) -> const std::string& {
        return (originals.encoded.contains(name) ? originals.encoded : originals.texts).at(name);
    };
    for (const std::string& name : removed) {
        const std::string given = deploy::resolvePath(originals.base, name);
        const std::string path(deploy::relativeToFolder(toRealPath(out.folder), toRealPath(given)));
        if (path.empty() || QFileInfo(QString::fromStdString(given)).isSymLink())
            return failForFile(
                I18n::tr("%1 must be removed, but is a link or is outside the folder. Remove it first."), name);
        out.files[path] = {.before = bytesOf(name), .after = {}, .isRemoved = true};
    }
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
        const std::string& bytes = bytesOf(name);
        const auto encoded = edit::encodeLikeOriginal(text, bytes);
        if (!encoded)
            return failForFile(I18n::tr("%1 cannot be patched. Save it as UTF-8, with LF or CRLF."), name);
        out.files[path] = {bytes, *encoded};
    }
    return out;
}

} // namespace halab::app
