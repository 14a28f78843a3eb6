#include "common/output/file_patch.h"

#include "base/edit/annotated_line.h"
#include "base/edit/line_diff.h"
#include "base/i18n.h"
#include "base/shell_quote.h"
#include "base/text.h"
#include "base/text_file.h"
#include "common/output/audience.h"
#include "common/output/output_folder.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "deploy/secrets.h"
#include "host/loopback/file_transaction.h"
#include "host/world.h"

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

std::unexpected<Error> failForFile(const std::string& pattern, const std::string& path)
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

std::string formatFileDiff(const std::string& path, const FilePatch::File& file)
{
    return edit::formatUnifiedDiff(path, file.before, file.isRemoved ? std::nullopt : std::optional(file.after),
        [&](std::string_view line) { return file.secretLines.mayHoldSecret(line); });
}

void findSecretLines(FilePatch& patch, const edit::FileTexts& originalTexts)
{
    // Only the readers know the secrets of a configuration that is embedded in another file.
    const auto known = deploy::findSecrets(deploy::readDeployment(originalTexts).deployment);
    for (auto& [path, file] : patch.files)
        if (!deploy::hasPairFileName(path))
            file.secretLines = redact::SecretLines(path, {file.before.value_or(""), file.after}, known);
}

} // namespace

std::string FilePatch::toUnifiedDiff() const
{
    return joined(files, "", [](const auto& entry) { return formatFileDiff(entry.first, entry.second); });
}

std::string FilePatch::toMaskedDiff() const
{
    return joined(files, "",
        [](const auto& entry) { return entry.second.secretLines.maskDiff(formatFileDiff(entry.first, entry.second)); });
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
        if (file.isPrivateCopy ||
            (file.before && !file.isRemoved && ::stat(deploy::resolvePath(folder, path).c_str(), &status) == 0 &&
                ((status.st_mode & S_IROTH) == 0 || status.st_uid != ::geteuid())))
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
    const std::string root = folder.empty() ? "." : folder;
    HALAB_TRY(recoverInterruptedWrite(root));
    HALAB_TRY(checkFiles());
    HALAB_TRY(writeSecretFiles(folder, secretFiles));
    edit::FileTexts previous;
    FileChanges changes;
    std::vector<std::string> newFiles;
    for (const auto& [path, file] : files) {
        FileChange& change = changes.files[root + '/' + path];
        if (!file.isRemoved)
            change.content = file.after;
        if (file.before) {
            previous[path] = *file.before;
        } else {
            change.permissions = file.isPrivateCopy ? 0600 : 0644; // a container reads rules as another user
            newFiles.push_back(path);
        }
    }
    auto backup = writeBackup(root, previous, newFiles);
    HALAB_TRY(backup);
    if (const auto error = loopback::applyFolderChanges(root, changes, {.overwritesInPlace = true}))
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
    findSecretLines(out, originals.texts);
    return out;
}

Result<FilePatch> makePairPatch(
    const OriginalFiles& originals, const edit::FileTexts& changed, const pairing::PairResult& pair)
{
    auto patch = makeFilePatch(originals, changed, pair.removedFiles);
    HALAB_TRY(patch);
    patch->secretFiles = pair.secretFiles;
    for (const auto& [copy, original] : pair.originalsOfCopies) {
        const std::string path = toRealPath(deploy::resolvePath(originals.base, copy));
        const auto file = patch->files.find(std::string(deploy::relativeToFolder(toRealPath(patch->folder), path)));
        if (file != patch->files.end() && !file->second.before)
            file->second.isPrivateCopy = !isReadableByEveryone(deploy::resolvePath(originals.base, original));
    }
    return patch;
}

} // namespace halab::app
