#include "pairing/proof.h"

#include "deploy/paths.h"
#include "deploy/placeholders.h"
#include "deploy/setups.h"
#include "lint/deployment_view.h"
#include "lint/sockets.h"
#include "pairing/kubernetes/kubernetes_objects.h"
#include "pairing/server_settings.h"
#include "settings/yaml_values.h"

#include <algorithm>
#include <array>

namespace halab::pairing {

namespace {

/// Returns the first member below `node` with a scalar value for which `matches` is true, or nullptr.
const yaml::Member* findSetting(
    const yaml::Node& node, const std::function<bool(const std::string& key, const std::string& value)>& matches)
{
    for (const yaml::Node& item : node.items)
        if (const yaml::Member* found = findSetting(item, matches))
            return found;
    for (const yaml::Member& member : node.members) {
        if (!member.value.scalar.empty() && matches(member.key.scalar, member.value.scalar))
            return &member;
        if (const yaml::Member* found = findSetting(member.value, matches))
            return found;
    }
    return nullptr;
}

Status checkEquality(
    const PairDraft& draft, const PairMember& copy, const ServerSettings& settings, const ServerSettings& ofFirst)
{
    std::vector<std::pair<std::string, std::string>> differences;
    std::ranges::set_symmetric_difference(settings.values, ofFirst.values, std::back_inserter(differences));
    return differences.empty()
        ? Status()
        : refuseAt(originalServerOf(draft, copy).location, I18n::tr("The copy of %1 would differ from it in “%2”."),
              {draft.first(copy->kind)->baseName(), differences.front().first});
}

Status checkOwnData(const PairDraft& draft, const PairMember& copy)
{
    for (const PairMember& other : draft.members())
        if (other.server != copy.server && !copy->storage.identity.empty() &&
            copy->storage.identity == other->storage.identity)
            return refuseAt(originalServerOf(draft, copy).location,
                I18n::tr("%1 would write to the data folder of %2."), {copy->baseName(), other->baseName()});
    return {};
}

/// Both servers have one configuration. So they would share a log file that it names, or one would lack its folder.
Status checkOwnLogs(const PairDraft& draft, const PairMember& copy, const ServerSettings& settings)
{
    const deploy::ServerFile* file = deploy::configurationFile(*copy.server);
    const auto isSharedLog = [&](const std::string& key, const std::string& value) {
        if (!key.ends_with("log_file"))
            return false;
        const std::string path = deploy::resolvePath(folderOf(file->path), value);
        const auto holdsIt = [&](const std::string& folder) { return isInFolder(folder, path); };
        return lint::isContainer(*copy.server) ? std::ranges::any_of(settings.sharedMounts, holdsIt) : !holdsIt("/dev");
    };
    const yaml::Member* log =
        file != nullptr && file->document.root ? findSetting(*file->document.root, isSharedLog) : nullptr;
    if (log == nullptr)
        return {};
    return refuseInput(draft.locateInOriginal(deploy::locationOf(log->key, file->document.location.file)),
        I18n::tr("The second server would share the file of %1, or lack its folder. Comment that key out, make the "
                 "pair, and then give each server a place for it."),
        {log->key.scalar});
}

Status checkFitsNode(const PairDraft& draft, const PairMember& copy)
{
    const PairMember first = draft.first(copy->kind);
    const auto nodeOf = [&](const PairMember& member) {
        const auto& nodes = workloadOf(draft, member).volumeNodeByPod;
        return nodes.contains(member->name) ? nodes.at(member->name) : std::string();
    };
    if (nodeOf(copy).empty() || nodeOf(copy) != nodeOf(first) ||
        copy->placement.source == deploy::ServerPlacement::Source::Files)
        return {};
    return refuseInput(originalWorkloadOf(draft, copy).claimLocation,
        I18n::tr("The volumes of both %1 pods would be on the node %2, so the second pod would stay Pending. Add a "
                 "PersistentVolume on another node, and make the pair again."),
        {lint::kindName(copy->kind, 1), nodeOf(copy)});
}

/// Returns the line of `file` with a value that somebody must still fill in, or a line of 0.
SourceLocation findPlaceholder(const PairMember& member, const deploy::ServerFile& file)
{
    using enum deploy::FileRole;
    const deploy::SourceDocument& document = file.document;
    const bool isMain = &file == deploy::configurationFile(*member.server),
               isPrometheus = member->kind == ServerKind::Prometheus;
    if (!isMain || !document.root)
        return {};
    if (const auto gaps =
            findPlaceholderGaps(document, isPrometheus ? PrometheusConfiguration : AlertmanagerConfiguration);
        !gaps.empty())
        return gaps.front().location;
    const yaml::Member* found = findSetting(*document.root, [](const std::string& key, const std::string& value) {
        const auto endsKey = [&](const char* ending) { return key.ends_with(ending); };
        return std::ranges::any_of(std::array{"url", "_key", "password", "secret", "token"}, endsKey) &&
            !value.contains("{{") && deploy::mayBePlaceholder(value);
    });
    return found == nullptr ? SourceLocation() : deploy::locationOf(found->value, document.location.file);
}

} // namespace

Status proveNewServers(const PairDraft& draft)
{
    const auto& members = draft.members();
    if (std::ranges::none_of(members, &PairMember::isNew))
        return {};
    const auto settings = readServerSettings(draft);
    for (std::size_t i = 0; i < members.size(); ++i) {
        const PairMember& copy = members[i];
        if (!copy.isNew)
            continue;
        const auto first = std::ranges::find(members, draft.first(copy->kind).server, &PairMember::server);
        if (copy->resource.empty() || copy->resource != (*first)->resource) // otherwise one template makes both
            HALAB_TRY(checkEquality(draft, copy, settings[i], settings[std::size_t(first - members.begin())]));
        HALAB_TRY(checkOwnData(draft, copy));
        HALAB_TRY(checkOwnLogs(draft, copy, settings[i]));
        HALAB_TRY(checkFitsNode(draft, copy));
    }
    return {};
}

Status proveInstalledFiles(const PairDraft& draft, const std::vector<RolloutStep>& steps)
{
    bool installsChanged = false, installsAll = false;
    for (const RolloutStep& step : steps)
        for (const RolloutAction& action : step.actions) {
            const auto* apply = std::get_if<action::ApplyManifests>(&action);
            installsAll = installsAll || (apply != nullptr && !apply->kustomization.empty());
            installsChanged = installsChanged || apply != nullptr ||
                std::holds_alternative<action::InstallFile>(action) ||
                std::holds_alternative<action::UpgradeRelease>(action);
        }
    const auto& before = draft.original().files;
    const auto isInstalled = [&](const SourceLocation& location) {
        return installsAll ||
            (installsChanged &&
                (!before.contains(location.file) || before.at(location.file) != draft.text(location.file)));
    };
    const auto refuseFile = [&](const SourceLocation& location) {
        return refuseInput(draft.locateInOriginal(location),
            I18n::tr("The rollout would install this file, but this value is a placeholder or does not load. Run halab "
                     "pair on the filled-in files, and repeat the patch in their templates."));
    };
    for (const PairMember& member : draft.members())
        for (const deploy::ServerFile& file : member->files)
            if (const SourceLocation found = findPlaceholder(member, file); found.line > 0 && isInstalled(found))
                return refuseFile(found);
    if (!installsChanged)
        return {};
    const lint::DeploymentView view(draft.input());
    for (const lint::FileRejection& rejection : view.fileRejections())
        if (rejection.uncertainty == lint::FileRejection::Uncertainty::Placeholder && isInstalled(rejection.location) &&
            std::ranges::contains(draft.members(), rejection.server, &PairMember::server))
            return refuseFile(rejection.location);
    return {};
}

} // namespace halab::pairing
