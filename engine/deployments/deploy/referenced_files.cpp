// Loads the files that the input files refer to: rule files, mounted configurations, kustomize bases, and
// the other half of a pair.

#include "base/i18n.h"
#include "base/unzip.h"
#include "base/yaml_access.h"
#include "deploy/pair_discovery.h"
#include "deploy/paths.h"
#include "deploy/sources/rendering.h"
#include "deploy/sources/source.h"
#include "host/standard_input.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

namespace {

/// Maximum number of file references that are followed.
constexpr std::size_t referencesMax = 200;
/// Longest chain of references that is followed, such as compose file -> configuration -> rules, or overlay -> base.
constexpr int referenceDepthMax = 16;
/// Maximum number of individually given files whose pair is looked for.
constexpr std::size_t pairedFilesMax = 16;

constexpr std::array<std::string_view, 3> kustomizationFileNames{
    "kustomization.yaml", "kustomization.yml", "Kustomization"};

/// Splits `scalar` into words that may be paths and appends them to `out`. For example, "./conf:/etc/prometheus:ro"
/// yields "./conf" first, and "rules/*.yml" is a single word.
void addPathCandidates(const std::string& scalar, std::vector<std::string>& out)
{
    constexpr std::size_t lengthMax = 4096;
    if (scalar.empty() || scalar.size() > lengthMax)
        return;
    std::size_t begin = 0;
    while (begin <= scalar.size()) {
        const auto end = std::min(scalar.find_first_of(":= \n", begin), scalar.size());
        if (end > begin)
            out.push_back(scalar.substr(begin, end - begin));
        begin = end + 1;
    }
}

/// Returns the existing paths that `text`, the content of `file`, refers to. If `folder` is set, only paths inside it
/// count.
std::vector<std::string> findReferencedFiles(
    const Disk& disk, const std::optional<std::string>& folder, const std::string& file, const std::string& text)
{
    std::vector<std::string> words;
    if (file.ends_with(".yml") || file.ends_with(".yaml") || file == standardInputName) {
        const auto document = makeDocument(text, {.file = file, .line = 1, .column = 1});
        if (document.root)
            yaml::forEachNode(*document.root, [&](const yaml::Node& node) { addPathCandidates(node.scalar, words); });
    } else {
        addPathCandidates(text.substr(0, 4096), words); // a script
    }
    if (file.contains("compose"))
        words.emplace_back(".env");
    std::vector<std::string> found;
    for (std::string_view word : words) {
        for (const std::string_view serverFolder :
            {"/etc/prometheus/", "/etc/alertmanager/"}) // paths on the server, not on this machine
            if (word.starts_with(serverFolder))
                word.remove_prefix(serverFolder.size());
        if (word.starts_with('$') && text.contains("valueFiles")) // Argo CD's "$values/prod.yaml"
            word.remove_prefix(word.find('/') + 1);
        const bool looksLikePath =
            word != "." && word != ".." && word != "/" && word != "./" && (word.contains('.') || word.contains('/'));
        const auto path = looksLikePath ? resolvePath(folderOf(file), word) : std::string();
        // Skip the file's own parent folders: such a mount serves some purpose other than configuration.
        const bool isInScope = folder ? !relativeToFolder(*folder, path).empty()
                                      : !word.starts_with('/') && relativeToFolder(path, file).empty();
        if (path.empty() || !isInScope || path == file)
            continue; // never read outside the requested scope
        for (const auto& match : !word.contains('*') ? std::vector{path} : glob(disk, path))
            if (disk.follow(match) && !hasZipExtension(match)) // a server would not look inside an archive
                found.push_back(match);
    }
    return found;
}

/// Returns the bases of the kustomization `file` that are not loaded yet. As in kustomize, a folder counts as a base
/// only if it has its own kustomization. If `folder` is set, bases outside it are skipped.
std::vector<std::string> findUnloadedBases(
    const Disk& disk, const std::optional<std::string>& folder, const std::string& file, const InputFiles& files)
{
    std::vector<std::string> out;
    if (!std::ranges::contains(kustomizationFileNames, fileNameOf(file)))
        return out;
    const auto document = makeDocument(files.texts.at(file), {.file = file, .line = 1, .column = 1});
    for (const auto* key : {"resources", "bases", "components"})
        for (const auto& item : itemsOf(memberOf(document.root.get(), key))) {
            const auto path = resolvePath(folderOf(file), item.scalar);
            const auto isNew = [&](std::string_view fileName) {
                const auto name = resolvePath(path, fileName);
                return !files.texts.contains(name) && disk.follow(name);
            };
            const bool isInScope =
                !item.scalar.starts_with('/') && (!folder || !relativeToFolder(*folder, path).empty());
            if (isInScope && !files.unread.contains(path) && std::ranges::any_of(kustomizationFileNames, isNew))
                out.push_back(path);
        }
    return out;
}

/// Finds referenced paths that are not loaded yet, and maps each path to the file that refers to it. Skips the files in
/// `scanned`, and adds all other files to `scanned`.
std::map<std::string, std::string> findNewReferences(
    const Disk& disk, const std::optional<std::string>& folder, const InputFiles& files, std::set<std::string>& scanned)
{
    std::map<std::string, std::string> out;
    for (const auto& [name, text] : files.texts) {
        if (!scanned.insert(name).second)
            continue;
        auto references = findUnloadedBases(disk, folder, name, files);
        if (files.individualFiles.contains(name)) // folders given as input are already fully loaded
            std::ranges::move(findReferencedFiles(disk, folder, name, text), std::back_inserter(references));
        for (const std::string& reference : references)
            if (!files.texts.contains(reference))
                out.emplace(reference, name);
    }
    return out;
}

/// Adds the other files of each pair whose main file was given individually, and returns how many were added. Skips a
/// pair that is not inside `folder`.
std::size_t addPairFiles(const Disk& disk, const std::optional<std::string>& folder, InputFiles& files)
{
    const std::size_t countBefore = files.texts.size();
    const auto isOutside = [&](const auto& entry) { return folder && relativeToFolder(*folder, entry.first).empty(); };
    std::size_t examined = 0;
    for (const std::string& name : std::set(files.individualFiles)) {
        if (++examined > pairedFilesMax)
            break;
        InputFiles pair = collectPairFiles(disk, name);
        if (pair.texts.empty() || std::ranges::any_of(pair.texts, isOutside))
            continue;
        if (pair.individualFiles.empty()) { // units come with their folders, and with `name` itself
            files.texts.erase(name);
            files.individualFiles.erase(name);
        }
        files.texts.merge(pair.texts);
        files.unread.merge(pair.unread);
        files.individualFiles.merge(pair.individualFiles);
    }
    return files.texts.size() - countBefore;
}

} // namespace

std::size_t addReferencedFiles(const Disk& disk, const std::optional<std::string>& folder, InputFiles& files)
{
    std::set<std::string> scanned;
    std::size_t addedCount = addPairFiles(disk, folder, files), followed = 0;
    for (int round = 0;; ++round) {
        const auto references = findNewReferences(disk, folder, files, scanned);
        if (references.empty())
            break;
        for (const auto& [path, referrer] : references) {
            if (round >= referenceDepthMax || ++followed > referencesMax) {
                files.gaps.push_back({.reason = Gap::Reason::Truncated,
                    .location = {.file = referrer},
                    .text =
                        formatText(I18n::tr("Not all files that it names were read. HA Lab follows %1 names, %2 steps "
                                            "deep. Name the whole folder."),
                            {std::to_string(referencesMax), std::to_string(referenceDepthMax)})});
                return addedCount;
            }
            auto found = collectFiles(disk, {path});
            if (!found) { // for example, a data folder that is too large to scan
                files.unread.insert(path);
                continue;
            }
            addedCount += found->texts.size();
            files.texts.merge(found->texts);
            files.unread.merge(found->unread);
            files.individualFiles.merge(found->individualFiles);
            files.gaps.append_range(found->gaps);
        }
    }
    return addedCount;
}

} // namespace halab::deploy
