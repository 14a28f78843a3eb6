#include "pairing/review.h"

#include "base/edit/line_diff.h"
#include "base/ranges.h"
#include "base/regex.h"
#include "base/text.h"
#include "convert/selection.h"
#include "deploy/secrets.h"
#include "deploy/sources/rendering.h"
#include "explain/teaching_exercise.h"
#include "lint/advice.h"
#include "lint/linter.h"
#include "lint/rule_table.h"
#include "lint/sockets.h"
#include "pairing/kubernetes_review.h"
#include "pairing/shared_files.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>

namespace halab::pairing {

namespace {

bool isGeneratedFile(const deploy::DeploymentInput& input, const std::string& file)
{
    constexpr std::size_t headerBytes = 400;
    static const Regex notice = *Regex::compile(
        R"((?im)^\s*#.*(do not (edit|modify)|auto-?generated|generated (by|from|file)|managed by|ansible.managed))");
    const auto text = input.files.find(file);
    if (text == input.files.end())
        return false;
    const auto hasTemplate = [&](const char* suffix) { return input.files.contains(file + suffix); };
    return deploy::isToolOutput(input, file) || notice.matches(std::string_view(text->second).substr(0, headerBytes)) ||

        std::ranges::any_of(std::array{".j2", ".tmpl", ".tpl", ".template", ".in"}, hasTemplate);
}

std::string formatDiffOf(const PairDraft& draft, const std::string& file)
{
    const auto old = draft.original().files.find(file);
    return edit::formatUnifiedDiff(
        file, old == draft.original().files.end() ? std::nullopt : std::optional(old->second), draft.text(file));
}

Status reviewFiles(PairDraft& draft)
{
    PairResult& result = draft.result();
    const auto secrets = redact::findSecretsInFiles(result.files), ownSecrets = deploy::findSecrets(result.deployment);
    const auto hide = [&](const std::string& text) { return ownSecrets.replaceIn(secrets.replaceIn(text)); };
    for (const auto& entry : result.files) {
        const std::string& file = entry.first;
        const bool isSigned = entry.second.find("\nsops:\n") != std::string::npos;
        if (isSigned || isGeneratedFile(draft.original(), file)) {
            for (const auto& changed : result.files)
                std::ranges::move(
                    edit::splitLines(hide(formatDiffOf(draft, changed.first))), std::back_inserter(result.manualLines));
            return refuse(isSigned
                    ? I18n::tr("SOPS protects %1, so a patch would break it. Make the changes with sops.")
                    : I18n::tr("%1 is generated, so a change would not last. Change its source."),
                {file});
        }
        const std::string diff = formatDiffOf(draft, file);
        if (!draft.original().files.contains(file) && !redact::findSecretsInFiles({entry}).empty())
            return refuse(
                I18n::tr("%1 would get a copy of a secret. Move it into a variable or a file first."), {file});
        if (const auto& url = draft.options().heartbeatUrl;
            hide(diff) != diff || (!url.empty() && diff.find(url) != std::string::npos))
            draft.warn(I18n::tr("The patch shows a secret in %1. Do not share it."), {file});
    }
    return {};
}

std::string formatFinding(const lint::CheckFinding& finding)
{
    return finding.message + " [" + finding.rule + "] " + finding.fix;
}

void reportOpenPorts(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    std::set<std::uint16_t> ports;
    for (const std::string& address : platform.sharedAddresses())
        ports.insert(lint::parseHostAndPort(address).port);
    for (const PairMember& member : draft.members())
        for (const lint::ServerSocket& socket : lint::listSockets(*member.server))
            if (draft.addsMachine() ? !lint::isLoopback(socket.host)
                                    : member.isNew && !lint::hasOwnNetwork(*member.server))
                ports.insert(socket.port);
    const std::string list = joined(ports, ", ", [](std::uint16_t port) { return std::to_string(port); });
    if (draft.addsMachine())
        draft.warn(
            I18n::tr(
                "Between the machines, allow TCP %1 and UDP %2. Keep everybody else out: the patch adds no password."),
            {list, std::to_string(lint::gossipPortOf(*draft.first(ServerKind::Alertmanager).server))});
    else if (!ports.empty())
        draft.warn(I18n::tr("These ports are opened, and must be free: %1."), {list});
}

} // namespace

std::vector<lint::CheckFinding> checkSelection(deploy::DeploymentInput input, deploy::Deployment selected)
{
    input.deployment = std::move(selected);
    return lint::checkDeployment(input);
}

Result<deploy::Deployment> selectPair(const PairDraft& draft)
{
    deploy::DeploymentInput input = draft.input();
    for (const PairMember& member : draft.members()) { // any of them may give the deployment its name
        input.options.deploymentName = deploy::entryFileOf(input, *member.server);
        auto selected = convert::selectDeployment(input);
        if (selected &&
            selected->deployment.servers.size() - selected->deployment.serversOfKind(ServerKind::Other).size() ==
                draft.members().size())
            return std::move(selected->deployment);
    }
    return refuse(I18n::tr(
        "Prometheus and Alertmanager are not deployed together, so HA Lab cannot tell how they reach each other."));
}

bool isDisconnection(const lint::CheckFinding& finding)
{
    return finding.severity != lint::Severity::Hint &&
        containsValue(std::array{&lint::clusterNotConnected, &lint::clusterSwitchedOff, &lint::gossipHalfOpen,
                          &lint::advertiseAddressMissing, &lint::advertisedAddressUnreachable,
                          &lint::alertmanagerNotTargeted, &lint::alertsThroughLoadBalancer, &lint::replicaLabelInAlerts,
                          &lint::sharedDataFolder, &lint::prometheusServersDiffer, &lint::alertmanagerConfigsDiffer},
            &lint::ruleOf(finding));
}

Status reviewChanges(PairPlatform& platform, const std::vector<lint::CheckFinding>& before)
{
    PairDraft& draft = platform.draft();
    if (draft.input().errors.size() > draft.original().errors.size())
        return refuseToChange(draft.input().errors.back().file);
    auto pair = selectPair(draft);
    HALAB_TRY(pair);
    draft.result().deployment = std::move(*pair);
    for (const PairMember& member : draft.members())
        for (const deploy::DeployedServer& server : draft.result().deployment.servers)
            if (member.isNew && server.location == member->location && server.baseName() == member->baseName())
                draft.result().newServers.insert(server.name);
    const auto findings = checkSelection(draft.input(), draft.result().deployment);
    std::set<std::string> reported;
    for (const lint::CheckFinding& finding : findings) {
        const bool isOld = std::ranges::count(before, finding.rule, &lint::CheckFinding::rule) > 0,
                   isError = finding.severity == lint::Severity::Error;
        if (isError && (!isOld || isDisconnection(finding)))
            return refuse(I18n::tr("The pair would not work: %1"), {formatFinding(finding)});
        if (finding.rule == lint::replicasOnSameNode.id) // reportSharedNodes() knows why the patch has left it
            continue;
        if ((isError || isDisconnection(finding) || (!isOld && finding.severity == lint::Severity::Warning)) &&
            reported.insert(finding.rule).second)
            reportFinding(draft, finding);
    }
    HALAB_TRY(checkSharedFiles(draft));
    reportOpenPorts(platform);
    reportWhatIsSingle(draft, findings);
    return reviewFiles(draft);
}

void reportFinding(PairDraft& draft, const lint::CheckFinding& finding)
{
    draft.warn("halab check: %1", {formatFinding(finding)});
}

void reportWhatIsSingle(PairDraft& draft, const std::vector<lint::CheckFinding>& findings)
{
    if (draft.isOnOneMachine())
        draft.reportSingle(I18n::tr("All servers run on one machine. If it fails, nobody is paged."));
    if (const auto& routes = draft.first(ServerKind::Alertmanager)->alertmanager;
        routes && !deploy::hasIntegrations(*routes))
        draft.warn(I18n::tr(
            "No receiver has an integration, so nobody is paged until you add one. The simulation assumes one."));
    const auto prometheus = draft.members(ServerKind::Prometheus);
    const auto receivesSamples = [](const deploy::ServerFlag& flag) {
        return flag.name.ends_with("-receiver") ||
            (flag.name == "enable-feature" && flag.value.value.find("-receiver") != std::string::npos);
    };
    if (prometheus.back().isNew && std::ranges::any_of(prometheus.front()->flags, receivesSamples))
        draft.reportSingle(I18n::tr("Pushed samples reach only one Prometheus. Let their senders write to both, or the "
                                    "other may report them as absent."));
    reportSharedNodes(draft);
    const bool isBalanced = isBehindOneService(draft, ServerKind::Prometheus);
    if (prometheus.back().isNew)
        draft.reportSingle(
            (isBalanced
                    ? I18n::tr(
                          "Grafana and other clients of the Service may get the new Prometheus, which starts empty.")
                    : I18n::tr("Grafana and other clients ask only the first Prometheus.")) +
            " " + explain::formatExerciseCommand(lint::queriesAlternateBetweenReplicas.id));
    if (std::ranges::count(findings, lint::noDeadMansSwitch.id, &lint::CheckFinding::rule) > 0)
        draft.reportSingle(I18n::tr("No heartbeat leaves your network, so nobody notices if all servers stop."));
}

std::vector<std::string> listManualLines(const deploy::Deployment& deployment, const PairOptions& options)
{
    std::set<std::string> advice;
    for (const deploy::DeployedServer& server : deployment.servers)
        if (server.kind != ServerKind::Other && isManaged({&server}))
            advice.insert(lint::adviceFor(lint::singleReplica, deployment, server));
    if (!advice.empty())
        return {advice.begin(), advice.end()};
    const auto hosts = options.machines.empty() ? std::vector<std::string>{"FIRST", "SECOND"} : options.machines;
    return {I18n::tr("Start each server twice, with the same files and with data of its own."),
        I18n::tr("To the flags of both Alertmanagers, add:"),
        "  --cluster.peer=" + formatAddress(hosts.front(), 9094) +
            " --cluster.peer=" + formatAddress(hosts.back(), 9094),
        I18n::tr("In prometheus.yml, list both below alerting:"),
        "  - targets: ['" + formatAddress(hosts.front(), 9093) + "', '" + formatAddress(hosts.back(), 9093) + "']"};
}

} // namespace halab::pairing
