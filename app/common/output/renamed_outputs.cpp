#include "common/output/renamed_outputs.h"

#include "base/hash.h"
#include "base/text.h"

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

} // namespace

RenamedOutputs::RenamedOutputs(const std::map<std::string, std::string>& previous, const FileChanges& files)
{
    auto gone = groupOutputsByMachine(previous), added = groupOutputsByMachine(files.files);
    std::erase_if(added, [&](const auto& entry) { return gone.erase(entry.first) > 0; });
    for (const auto& machine : added) {
        // If several machines were renamed, the one with the most files that differ only in the name is the same
        // machine.
        const auto similarity = [&](const auto& candidate) {
            int score = 0;
            for (const std::string& rest : machine.second) {
                if (!candidate.second.contains(rest))
                    continue;
                std::string text(files.files.at(machine.first + rest).content.value_or(""));
                replaceAll(text, machine.first, candidate.first);
                score += sha256Hex(text) == previous.at(candidate.first + rest) ? 2 : 1;
            }
            return score;
        };
        if (const auto best = std::ranges::max_element(gone, {}, similarity);
            best != gone.end() && similarity(*best) >= std::ssize(machine.second))
            m_formerNames[machine.first] = gone.extract(best).key();
    }
}

std::string RenamedOutputs::formerPathOf(const std::string& path) const
{
    const auto found = m_formerNames.find(machineOfOutput(path));
    return found == m_formerNames.end() ? path : found->second + path.substr(found->first.size());
}

} // namespace halab::app
