#include "pairing/rollout/common_steps.h"

#include "base/durations.h"
#include "base/regex.h"
#include "deploy/pair_files.h"
#include "deploy/paths.h"
#include "deploy/setups.h"
#include "export/configuration/pair_needs.h"
#include "lint/sockets.h"

#include <algorithm>

namespace halab::pairing {

RolloutStep makeDataFolderStep()
{
    return {.text = I18n::tr("Create the data folders of the new servers. If this prints STOP, the folder is in use: "
                             "do not go on before you have moved its files away.")};
}

std::vector<RolloutStep> listLateAddressSteps(const PairDraft& draft)
{
    const auto& machines = draft.options().machines;
    const action::AllowLateAddress action{.isIpv6 = machines.front().contains(':')};
    const std::string text = I18n::tr("Let the servers start at boot before the machine has its address.");
    return {{.text = text, .actions = {action}}, {.text = text, .actions = {action}, .machine = machines.back()}};
}

RolloutStep makeLateAddressUndoStep()
{
    return {.text = I18n::tr(
                "On both machines, remove the kernel setting of the rollout. It stays active until the next boot."),
        .actions = {action::RemoveFiles{{action::AllowLateAddress::settingsFile}}}};
}

std::vector<RolloutStep> listReachabilitySteps(const PairPlatform& platform)
{
    constexpr std::size_t addressesMax = 40;
    static const Regex hostName = *Regex::compileAnchored(R"([\w.:-]+)");
    const auto makeStep = [&](const std::set<std::string>& addresses, const std::string& text) {
        action::ProbeAddresses probe;
        for (const std::string& address : addresses)
            if (const auto [host, port] = lint::parseHostAndPort(address);
                port != 0 && hostName.matches(host) && probe.hostsAndPorts.size() < addressesMax)
                probe.hostsAndPorts.emplace_back(host, port);
        std::ranges::sort(probe.hostsAndPorts);
        RolloutStep out{.text = text, .machine = platform.draft().options().machines.back()};
        if (!probe.hostsAndPorts.empty())
            out.actions.emplace_back(std::move(probe));
        return out;
    };
    return {makeStep(platform.sharedAddresses(),
                I18n::tr("Go on only if this prints nothing. A program may listen only on localhost, or a firewall may "
                         "block it.")),
        makeStep(platform.draft().addsMachine() ? platform.remoteTargets() : std::set<std::string>(),
            I18n::tr("Try your other targets, or the first 40 of them. The new Prometheus would report each one that "
                     "this prints as down."))};
}

RolloutStep makeScriptStartStep(const Result<MachineSync>& sync)
{
    std::vector<std::string> files, folders;
    for (const SyncedPath& entry : sync ? sync->paths : std::set<SyncedPath>()) {
        const bool isFolder = entry.kind == SyncedPath::Kind::DataFolder || entry.kind == SyncedPath::Kind::EmptyFolder;
        (isFolder ? folders : files).push_back(entry.path);
    }
    std::string text = formatText(I18n::tr("Start the new servers. This copies the configurations, the files that "
                                           "they name, and these: %1."),
        {joined(files)});
    if (!folders.empty())
        text += " " + formatText(I18n::tr("It creates these folders: %1."), {joined(folders)});
    return {
        .text = text, .actions = {action::RunPairScript{deploy::pairScriptFileName, "start"}}, .startsServers = true};
}

RolloutStep makeScriptRemoveStep(const PairDraft& draft)
{
    return {.text = describeRemoval(),
        .actions = {action::RunPairScript{
            "~/" + std::string(secondMachineFolder) + "/" + deploy::pairScriptFileName, "remove"}},
        .machine = draft.options().machines.back()};
}

std::string describeWait(const PairDraft& draft)
{
    using std::chrono::minutes;
    constexpr minutes restoredFrom{10}; // --rules.alert.for-grace-period
    Duration wait = minutes{1};
    if (const auto& setup = draft.first(ServerKind::Prometheus)->prometheus)
        for (const deploy::AlertRule& alert : setup->alerts)
            if (const Duration pending = alert.forDuration.value_or(Duration());
                pending < restoredFrom && alert.group != exports::selfMonitoringName)
                wait = std::max(wait, pending + setup->scrapeInterval + setup->evaluationInterval);
    return formatText(I18n::tr("Wait %1, so that the new Prometheus fires the current alerts. Restart the first one."),
        {formatDuration(std::chrono::ceil<minutes>(wait))});
}

std::string describeRemoval() { return I18n::tr("Right after that, remove the second servers. Their data stays."); }

std::string describeReturn()
{
    return I18n::tr("Let the first Prometheus use its old files, so that it no longer watches the second servers.");
}

std::vector<std::string> listConfigurationPaths(const PairMember& member)
{
    std::vector<std::string> out;
    if (const deploy::ServerFile* main = deploy::configurationFile(*member.server))
        out.push_back(main->path);
    for (const char* name : {"web.config.file", "cluster.tls-config"})
        if (const deploy::SourceValue* flag = member->flag(name); flag != nullptr && !flag->value.empty())
            out.push_back(flag->value);
    return out;
}

std::vector<std::string> listStartupPaths(const PairMember& member)
{
    std::vector<std::string> out;
    for (const char* name : {"web.console.libraries", "web.console.templates", "web.user-assets"})
        if (const deploy::SourceValue* flag = member->flag(name); flag != nullptr && !flag->value.empty())
            out.push_back(flag->value);
    for (const char* name :
        {"AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE", "GOOGLE_APPLICATION_CREDENTIALS", "SSL_CERT_FILE"})
        if (const auto found = member->environment.find(name);
            found != member->environment.end() && !found->second.value.empty())
            out.push_back(found->second.value);
    return out;
}

std::vector<std::string> listReadPaths(const PairMember& member)
{
    auto out = listStartupPaths(member);
    for (const std::string& configuration : listConfigurationPaths(member)) {
        out.push_back(configuration);
        const deploy::ServerFile* file = member->file(configuration);
        if (file != nullptr && file->document.root)
            for (const yaml::Node* name : listNamedFiles(*file->document.root))
                out.push_back(deploy::resolvePath(folderOf(configuration), name->scalar));
    }
    return out;
}

SyncedServer describeSyncedServer(const PairMember& member, const std::string& name)
{
    // The tools of older releases refuse the flag, so they get only the features that they need.
    static const Regex changesSyntax =
        *Regex::compileAnchored("promql-(experimental|duration|extended|binop).*|.*-mode");
    std::vector<std::string> features;
    for (const deploy::SourceValue* flag : member->flagsNamed("enable-feature"))
        for (const std::string& feature : splitAt(flag->value, ','))
            if (changesSyntax.matches(feature))
                features.push_back(feature);
    return {.kind = member->kind,
        .name = name,
        .isSecond = member.isOnSecondMachine,
        .webAddress = findOwnWebAddress(member),
        .configurations = listConfigurationPaths(member),
        .tool = member->kind == ServerKind::Prometheus ? "promtool" : "amtool",
        .features = joined(features, ","),
        .acceptsSignal = acceptsSignal(member)};
}

std::unexpected<Error> refuseSharedSecrets(const std::string& file, const std::string& other, const std::string& server)
{
    return refuse(I18n::tr("The second machine would get %1, which may hold secrets of %2. Give %3 a file of its own, "
                           "with only its variables."),
        {file, other, server});
}

} // namespace halab::pairing
