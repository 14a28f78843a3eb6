#include "common/output/output_merge.h"

#include "base/edit/line_diff.h"
#include "base/hash.h"
#include "base/text.h"
#include "base/text_file.h"
#include "common/output/renamed_outputs.h"
#include "export/target.h"

#include <algorithm>
#include <sys/stat.h>
#include <utility>

namespace halab::app {

namespace {

using Role = GeneratedFile::Role;

bool isMergedByEntries(const std::string& path, const GeneratedFile& file)
{
    return file.role == Role::Deployed &&
        (path.ends_with(".yml") || path.ends_with(".yaml") || path.ends_with(".rules"));
}

/// Returns true if `bytes` differ from the file of `checksum` at most in formatting, comments and order.
bool hasSameMeaning(const FileChecksum& checksum, const std::string& bytes)
{
    if (checksum.matches(bytes))
        return true;
    const auto entries =
        checksum.entries ? edit::checksumYaml(decodeTextFile(bytes), edit::ChecksumDepth::Entries) : std::nullopt;
    return entries && entries->checksum == checksum.entries->checksum;
}

class OutputMerger {
public:
    OutputMerger(MergedFolder& folder, FileChecksums base, const GeneratedFiles& generated)
        : m_folder(folder)
        , m_files(folder.files)
        , m_base(std::move(base))
        , m_generated(generated)
    {
    }

    void run()
    {
        moveRenamedMachines(m_files, m_base, m_generated);
        std::vector<std::string> absent;
        for (const auto& [path, file] : m_generated)
            if (m_files.read(path) || m_files.isForeign(path))
                mergeFile(path, file, findBase(path));
            else
                absent.push_back(path);
        for (const std::string& path : absent)
            addFile(path, m_generated.at(path));
        for (const auto& [path, checksum] : m_base)
            if (!m_generated.contains(path) && !path.starts_with(exports::exportSecretsFolder))
                removeFile(path, checksum);
    }

private:
    const FileChecksum* findBase(const std::string& path) const
    {
        const auto found = m_base.find(path);
        return found == m_base.end() ? nullptr : &found->second;
    }

    bool isAsRecorded(const std::string& path, const std::string& bytes) const
    {
        const auto found = m_folder.record.files.find(path);
        return found != m_folder.record.files.end() && found->second.matches(bytes);
    }

    bool prefersGenerated() const { return m_folder.onConflict == ConflictChoice::Generated; }

    /// Returns true if the generated side wins.
    bool addConflict(OutputConflict::Kind kind, const std::string& path, edit::MergeConflict entry = {})
    {
        m_folder.conflicts.push_back({.kind = kind, .path = path, .entry = std::move(entry)});
        return prefersGenerated();
    }

    void mergeFile(const std::string& path, const GeneratedFile& file, const FileChecksum* base)
    {
        const std::string bytes = m_files.read(path).value_or("");
        if (m_files.isForeign(path)) {
            const bool wouldChange = bytes != file.content && (base == nullptr || !hasSameMeaning(*base, file.content));
            if (!wouldChange || !addConflict(OutputConflict::Kind::Linked, path))
                return;
        }
        m_mergedCopies.emplace(fileNameOf(path), bytes);
        const auto marker = file.firstLine.empty() ? std::string::npos : bytes.find(file.firstLine);
        const std::string title = bytes.substr(0, marker == std::string::npos ? 0 : marker);
        const std::string merged = mergeContent(path, bytes.substr(title.size()), file, base);
        if (merged != file.content)
            m_folder.editedPaths.insert(path);
        m_files.write(path, title + merged, file.permissions);
    }

    /// A file without edits gets LF line endings back, and so does any script.
    std::string mergeContent(
        const std::string& path, const std::string& bytes, const GeneratedFile& file, const FileChecksum* base)
    {
        const std::string text = decodeTextFile(bytes);
        std::string kept =
            (file.permissions & S_IXUSR) != 0 || (text != bytes && isAsRecorded(path, bytes)) ? text : bytes;
        if (bytes == file.content || (base != nullptr && base->matches(bytes) && isAsRecorded(path, bytes)))
            return file.content;
        if (text == file.content || (base != nullptr && base->sha256 == sha256Hex(file.content)))
            return kept;
        const auto encode = [&](const std::string& merged) {
            return edit::encodeLikeOriginal(merged, kept).value_or(merged);
        };
        if (base != nullptr && base->matches(bytes))
            return encode(file.content);
        const auto winner = prefersGenerated() ? edit::MergeSide::Theirs : edit::MergeSide::Ours;
        if (!isMergedByEntries(path, file)) {
            if (isAsRecorded(path, bytes))
                return file.content;
        } else if (base != nullptr && base->entries) {
            if (auto merged = edit::mergeYaml(*base->entries, text, file.content, winner)) {
                for (edit::MergeConflict& conflict : merged->conflicts)
                    addConflict(OutputConflict::Kind::Edited, path, std::move(conflict));
                return encode(merged->text);
            }
        }
        const bool isSecret = file.role == Role::Secret;
        const edit::MergeConflict whole{.ours = isSecret ? "" : text, .theirs = isSecret ? "" : file.content};
        return addConflict(OutputConflict::Kind::Edited, path, whole) ? file.content : kept;
    }

    void addFile(const std::string& path, const GeneratedFile& file)
    {
        const FileChecksum* base = file.role == Role::Deployed ? findBase(path) : nullptr;
        if (base == nullptr)
            return m_files.write(path, findEditedCopy(path, file).value_or(file.content), file.permissions);
        const std::string renamed = findRenamedFile(m_files, path, *base, m_generated);
        if (!hasSameMeaning(*base, file.content))
            addConflict(OutputConflict::Kind::Missing, path, {.title = renamed});
        if (prefersGenerated() && renamed.empty())
            m_files.write(path, file.content, file.permissions);
        else if (prefersGenerated())
            mergeFile(renamed, file, base);
    }

    /// Returns the merged text of another machine's copy of a new file, so that a new machine gets the user's edits.
    std::optional<std::string> findEditedCopy(const std::string& path, const GeneratedFile& file) const
    {
        const auto copy = std::ranges::find_if(m_folder.editedPaths, [&](const std::string& other) {
            return fileNameOf(other) == fileNameOf(path) && m_generated.contains(other) &&
                m_generated.at(other).content == file.content;
        });
        return file.role == Role::Deployed && copy != m_folder.editedPaths.end() ? m_files.read(*copy) : std::nullopt;
    }

    void removeFile(const std::string& path, const FileChecksum& base)
    {
        const auto bytes = m_files.read(path);
        const bool isEdited = m_files.isForeign(path) ||
            (bytes && !hasSameMeaning(base, *bytes) && !isAsRecorded(path, *bytes) &&
                !m_mergedCopies.contains({std::string(fileNameOf(path)), *bytes}));
        if (!isEdited || addConflict(OutputConflict::Kind::Dropped, path))
            m_files.remove(path);
    }

    MergedFolder& m_folder;
    PendingFolder& m_files;
    FileChecksums m_base;
    const GeneratedFiles& m_generated;
    /// The names and the former contents of the merged files. A machine may go if another one has the same edits.
    std::set<std::pair<std::string, std::string>> m_mergedCopies;
};

} // namespace

FileChecksums checksumFiles(const GeneratedFiles& files, edit::ChecksumDepth depth)
{
    FileChecksums out;
    for (const auto& [path, file] : files)
        out[path] = {.sha256 = sha256Hex(file.content),
            .entries = isMergedByEntries(path, file) ? edit::checksumYaml(file.content, depth) : std::nullopt};
    return out;
}

void mergeOutput(MergedFolder& folder, FileChecksums base, const GeneratedFiles& generated)
{
    OutputMerger(folder, std::move(base), generated).run();
}

} // namespace halab::app
