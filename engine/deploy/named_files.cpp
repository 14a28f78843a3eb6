// Loads the files that the input files refer to: rule files, mounted configurations and kustomize bases.

#include "base/unzip.h"
#include "base/words.h"
#include "deploy/paths.h"
#include "deploy/sources/source.h"
#include "deploy/yaml_values.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace halab::deploy {

namespace named_files {

/// Maximum number of file references that are followed.
constexpr std::size_t besideMax = 200;
/// Longest chain of references that is followed, such as compose file -> configuration -> rules, or overlay -> base.
constexpr int roundsMax = 16;

constexpr std::array<std::string_view, 3> kustomizations{"kustomization.yaml", "kustomization.yml", "Kustomization"};

/// Splits `scalar` into words that may be paths and appends them to `out`. For example, "./conf:/etc/prometheus:ro"
/// yields "./conf" first, and "rules/*.yml" is a single word.
void addWords(const std::string& scalar, std::vector<std::string>& out)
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

/// Appends the possible paths in all scalar values under `node` to `out`.
void addScalars(const yaml::Node& node, std::vector<std::string>& out)
{
    addWords(node.scalar, out);
    for (const auto& item : node.items)
        addScalars(item, out);
    for (const auto& member : node.members)
        addScalars(member.value, out);
}

/// Returns the existing paths that `text`, the content of `file`, refers to. If `folder` is set, only paths inside it
/// count.
std::vector<std::string> namedBy(
    const Disk& disk, const std::optional<std::string>& folder, const std::string& file, const std::string& text)
{
    std::vector<std::string> words;
    if (file.ends_with(".yml") || file.ends_with(".yaml")) {
        const auto document = makeDocument(text, {.file = file, .line = 1, .column = 1});
        if (document.root)
            addScalars(*document.root, words);
    } else {
        addWords(text.substr(0, 4096), words); // a script
    }
    if (file.find("compose") != std::string::npos)
        words.emplace_back(".env");
    std::vector<std::string> found;
    for (std::string_view word : words) {
        for (const std::string_view home :
            {"/etc/prometheus/", "/etc/alertmanager/"}) // paths on the server, not on this machine
            if (word.starts_with(home))
                word.remove_prefix(home.size());
        if (word.starts_with('$') && text.find("valueFiles") != std::string::npos) // Argo CD's "$values/prod.yaml"
            word.remove_prefix(word.find('/') + 1);
        const bool isWay = word != "." && word != ".." && word != "/" && word != "./" &&
            (word.find('.') != std::string_view::npos || word.find('/') != std::string_view::npos);
        const auto path = isWay ? pathFrom(folderOf(file), word) : std::string();
        // A parent folder of the file is mounted for some purpose other than configuration.
        const bool isOurs =
            folder ? !below(*folder, path).empty() : !word.starts_with('/') && below(path, file).empty();
        if (path.empty() || !isOurs || path == file)
            continue; // never read outside the requested scope
        for (const auto& one : word.find('*') == std::string_view::npos ? std::vector{path} : glob(disk, path))
            if (disk.follow(one) && !isNamedLikeAZip(one)) // a server would not look inside an archive
                found.push_back(one);
    }
    return found;
}

/// Returns the base folders of the kustomization `file` that are not loaded yet. Like kustomize, it leaves the
/// kustomization's folder only for another folder that has a kustomization.
std::vector<std::string> basesOf(
    const Disk& disk, const std::optional<std::string>& folder, const std::string& file, const Files& files)
{
    std::vector<std::string> out;
    if (std::ranges::find(kustomizations, fileNameOf(file)) == kustomizations.end())
        return out;
    const auto document = makeDocument(files.texts.at(file), {.file = file, .line = 1, .column = 1});
    for (const auto* key : {"resources", "bases", "components"})
        for (const auto& item : itemsOf(memberOf(document.root.get(), key))) {
            const auto path = pathFrom(folderOf(file), item.scalar);
            const auto isNew = [&](std::string_view last) {
                const auto name = pathFrom(path, last);
                return !files.texts.contains(name) && disk.follow(name);
            };
            const bool isOurs = !item.scalar.starts_with('/') && (!folder || !below(*folder, path).empty());
            if (isOurs && !files.unread.contains(path) && std::ranges::any_of(kustomizations, isNew))
                out.push_back(path);
        }
    return out;
}

/// Scans the files that are not in `scanned` yet and adds them to it. Returns a map from each referenced path that is
/// not loaded to the file that refers to it.
std::map<std::string, std::string> nextOf(
    const Disk& disk, const std::optional<std::string>& folder, const Files& files, std::set<std::string>& asked)
{
    std::map<std::string, std::string> out;
    for (const auto& [name, text] : files.texts) {
        if (!asked.insert(name).second)
            continue;
        auto named = basesOf(disk, folder, name, files);
        if (files.alone.contains(name)) // folders given as input are already fully loaded
            std::ranges::move(namedBy(disk, folder, name, text), std::back_inserter(named));
        for (const std::string& other : named)
            if (!files.texts.contains(other))
                out.emplace(other, name);
    }
    return out;
}

} // namespace named_files

std::size_t addNamedFiles(const Disk& disk, const std::optional<std::string>& folder, Files& files)
{
    using namespace named_files;
    std::set<std::string> asked;
    std::size_t beside = 0, followed = 0;
    for (int round = 0;; ++round) {
        const auto more = nextOf(disk, folder, files, asked);
        if (more.empty())
            break;
        for (const auto& [path, by] : more) {
            if (round >= roundsMax || ++followed > besideMax) {
                files.gaps.push_back({.why = Gap::Why::CutOff,
                    .place = {.file = by},
                    .text = filled(Words::tr("Not all files that it names were read. HA Lab follows %1 names, %2 steps "
                                             "deep. Name the whole folder."),
                        {std::to_string(besideMax), std::to_string(roundsMax)})});
                return beside;
            }
            auto found = collectFiles(disk, {path});
            if (!found) { // for example, a data folder that is too large to scan
                files.unread.insert(path);
                continue;
            }
            beside += found->texts.size();
            files.texts.merge(found->texts);
            files.unread.merge(found->unread);
            files.alone.merge(found->alone);
            files.gaps.insert(files.gaps.end(), found->gaps.begin(), found->gaps.end());
        }
    }
    return beside;
}

} // namespace halab::deploy
