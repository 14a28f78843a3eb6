#include "common/output/renamed_outputs.h"

#include "base/hash.h"
#include "base/text.h"
#include "base/text_file.h"

#include <QDir>
#include <QDirIterator>

#include <algorithm>
#include <set>

namespace halab::app {

namespace {

/// Returns "mon1" for "mon1/etc/default/prometheus" and for "mon1.env", and an empty string for other files.
std::string machineOfOutput(const std::string& path)
{
    constexpr std::string_view suffix = ".env";
    const auto slash = path.find('/');
    if (path.starts_with('.'))
        return {};
    return path.substr(0,
        slash != std::string::npos   ? slash
            : path.ends_with(suffix) ? path.size() - suffix.size()
                                     : 0);
}

/// Returns the rest of each path, by its machine.
template <class Files> std::map<std::string, std::set<std::string>> groupOutputsByMachine(const Files& files)
{
    std::map<std::string, std::set<std::string>> out;
    for (const auto& file : files)
        if (const std::string machine = machineOfOutput(file.first); !machine.empty())
            out[machine].insert(file.first.substr(machine.size()));
    return out;
}

/// The owner fills in a machine's .env file, whose comment names the machine. If only that name changes, the new one is
/// written there, so that the file needs no merge.
void renameInVariables(PendingFolder& folder, FileChecksums& base, const GeneratedFiles& generated,
    const std::string& formerName, const std::string& name)
{
    const std::string path = name + ".env";
    auto text = folder.read(path);
    if (!text || !generated.contains(path) || !base.contains(path))
        return;
    const auto rename = [](std::string content, const std::string& from, const std::string& to) {
        const auto at = content.find(' ' + from + '.');
        return at == std::string::npos ? content : content.replace(at + 1, from.size(), to);
    };
    const GeneratedFile& file = generated.at(path);
    if (base[path].matches(rename(file.content, name, formerName))) {
        folder.write(path, rename(*text, formerName, name), file.permissions);
        base[path].sha256 = sha256Hex(file.content);
    }
}

void collectEntryNames(const edit::YamlEntry& entry, std::set<std::uint64_t>& out)
{
    if (entry.parts.empty())
        out.insert(entry.name);
    for (const edit::YamlEntry& part : entry.parts)
        collectEntryNames(part, out);
}

} // namespace

void moveRenamedMachines(PendingFolder& folder, FileChecksums& base, const GeneratedFiles& generated)
{
    auto gone = groupOutputsByMachine(base), added = groupOutputsByMachine(generated);
    std::erase_if(added, [&](const auto& entry) { return gone.erase(entry.first) > 0; });
    for (const auto& machine : added) {
        // If several machines were renamed, the one with the most files that differ only in the name is the same
        // machine.
        const auto similarity = [&](const auto& candidate) {
            int score = 0;
            for (const std::string& rest : machine.second) {
                if (!candidate.second.contains(rest))
                    continue;
                std::string text = generated.at(machine.first + rest).content;
                replaceAll(text, machine.first, candidate.first);
                score += base.at(candidate.first + rest).matches(text) ? 2 : 1;
            }
            return score;
        };
        const auto best = std::ranges::max_element(gone, {}, similarity);
        if (best == gone.end() || similarity(*best) < std::ssize(machine.second))
            continue;
        folder.renameMachine(best->first, machine.first);
        for (const std::string& rest : best->second)
            base[machine.first + rest] = std::move(base.extract(best->first + rest).mapped());
        renameInVariables(folder, base, generated, best->first, machine.first);
        gone.erase(best);
    }
}

std::string findRenamedFile(
    const PendingFolder& folder, const std::string& path, const FileChecksum& base, const GeneratedFiles& generated)
{
    if (!base.entries)
        return {};
    std::set<std::uint64_t> baseNames;
    collectEntryNames(*base.entries, baseNames);
    std::string out;
    auto bestCount = std::ssize(baseNames) / 2;
    const QDir root(QString::fromStdString(folder.path()));
    QDirIterator walk(root.filePath(QString::fromStdString(folderOf(path))),
        {QStringLiteral("*.yml"), QStringLiteral("*.yaml"), QStringLiteral("*.rules")}, QDir::Files,
        QDirIterator::Subdirectories);
    while (walk.hasNext()) {
        const std::string candidate = root.relativeFilePath(walk.next()).toStdString();
        const auto bytes = generated.contains(candidate) ? std::nullopt : folder.read(candidate);
        std::set<std::uint64_t> names;
        if (const auto entries =
                bytes ? edit::checksumYaml(decodeTextFile(*bytes), edit::ChecksumDepth::Entries) : std::nullopt)
            collectEntryNames(*entries, names);
        if (const auto count = std::ranges::count_if(names, [&](auto name) { return baseNames.contains(name); });
            count > bestCount) {
            bestCount = count;
            out = candidate;
        }
    }
    return out;
}

} // namespace halab::app
