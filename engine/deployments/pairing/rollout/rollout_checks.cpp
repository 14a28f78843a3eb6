#include "pairing/rollout/rollout_checks.h"

#include "deploy/paths.h"
#include "pairing/draft.h"

#include <algorithm>

namespace halab::pairing {

namespace {

Status checkIsUnused(const std::string& folder, const std::vector<PathUse>& uses)
{
    for (const PathUse& use : uses) {
        const bool isOwn = use.role == PathUse::Role::NewData && use.path == folder;
        const bool isInsideData = use.role != PathUse::Role::Configuration && use.role != PathUse::Role::Foreign &&
            isInFolder(use.path, folder);
        if (!isOwn && (isInsideData || isInFolder(folder, use.path)))
            return refuse(
                I18n::tr("The new data folder %1 would overlap with %2, which %3 uses."), {folder, use.path, use.user});
    }
    return {};
}

} // namespace

Status checkDataFolders(const std::vector<RolloutStep>& steps, const std::vector<PathUse>& uses)
{
    std::set<std::string> created;
    for (const RolloutStep& step : steps)
        for (const RolloutAction& action : step.actions)
            if (const auto* folder = std::get_if<action::MakeDataFolder>(&action))
                created.insert(deploy::normalizePath(folder->path));
    for (const PathUse& use : uses) {
        if (use.role != PathUse::Role::NewData)
            continue;
        if (created.erase(deploy::normalizePath(use.path)) == 0)
            return refuse(I18n::tr("No step would create %1, where %2 keeps its data."), {use.path, use.user});
        HALAB_TRY(checkIsUnused(use.path, uses));
    }
    if (!created.empty())
        return refuse(I18n::tr("A step would create %1, which no new server uses."), {*created.begin()});
    return {};
}

Status checkCopies(const MachineSync& sync, const std::vector<PathUse>& uses)
{
    const auto refuseExcluded = [](const std::string& path, const std::string& excluded) {
        return refuseInput({},
            I18n::tr("The second machine needs %1, but %2 must not be copied. Move %1 to another folder."),
            {path, excluded});
    };
    for (const PathUse& read : uses)
        for (const PathUse& data : uses)
            if (read.role == PathUse::Role::Configuration && data.role == PathUse::Role::Data &&
                isInFolder(data.path, read.path))
                return refuseExcluded(read.path, data.path);
    for (const SyncedPath& entry : sync.paths) {
        if (entry.kind == SyncedPath::Kind::DataFolder || entry.kind == SyncedPath::Kind::EmptyFolder)
            continue;
        const std::string& source = entry.source.empty() ? entry.path : entry.source;
        for (const PathUse& use : uses) {
            const bool isPrivate = use.role == PathUse::Role::Data || use.role == PathUse::Role::Foreign;
            if (isPrivate && isInFolder(source, use.path) && !sync.excludedPaths.contains(use.path))
                return refuse(
                    I18n::tr("A copy of %1 would include %2, which belongs to %3."), {source, use.path, use.user});
        }
        for (const std::string& excluded : sync.excludedPaths)
            if (isInFolder(excluded, source))
                return refuseExcluded(source, excluded);
    }
    return {};
}

} // namespace halab::pairing
