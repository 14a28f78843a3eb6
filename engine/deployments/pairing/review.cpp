#include "pairing/review.h"

#include "base/append_unique.h"
#include "base/edit/line_diff.h"
#include "base/regex.h"
#include "base/text.h"
#include "convert/selection.h"
#include "deploy/secrets.h"
#include "deploy/sources/rendering.h"
#include "explain/teaching_exercise.h"
#include "lint/advice.h"
#include "lint/linter.h"
#include "lint/rule.h"
#include "lint/rule_table.h"
#include "lint/server_facts.h"
#include "lint/sockets.h"
#include "pairing/kubernetes/kubernetes_review.h"
#include "redact/messages.h"
#include "redact/secret_lines.h"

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

std::string formatMaskedDiff(const PairDraft& draft, const std::string& file, const redact::SecretSet& known)
{
    const auto old = draft.original().files.find(file);
    const auto before = old == draft.original().files.end() ? std::nullopt : std::optional(old->second);
    return redact::SecretLines(file, {before.value_or(""), draft.text(file)}, known)
        .maskDiff(edit::formatUnifiedDiff(file, before, draft.text(file)));
}

/// Returns the first line of the servers' definitions that has a secret of the new `file`.
SourceLocation findSecretLine(const PairDraft& draft, const std::string& file)
{
    const auto secrets = redact::findSecretsInFiles({{file, draft.text(file)}});
    for (const PairMember& member : draft.members()) {
        const auto text = draft.original().files.find(member->location.file);
        if (text == draft.original().files.end())
            continue;
        const auto lines = edit::splitLines(text->second);
        for (std::size_t i = 0; i < lines.size(); ++i)
            if (secrets.replaceIn(lines[i]) != lines[i])
                return {.file = text->first, .line = int(i + 1)};
    }
    return {};
}

Status reviewFiles(PairDraft& draft)
{
    PairResult& result = draft.result();
    for (const auto& entry : result.files) {
        const std::string& file = entry.first;
        const bool isSigned = entry.second.contains("\nsops:\n");
        if (isSigned || isGeneratedFile(draft.original(), file)) {
            const auto known = deploy::findSecrets(result.deployment);
            for (const auto& changed : result.files)
                std::ranges::move(edit::splitLines(formatMaskedDiff(draft, changed.first, known)),
                    std::back_inserter(result.manualLines));
            return refuse(isSigned
                    ? I18n::tr("SOPS protects %1, so a patch would break it. Make the changes with sops.")
                    : I18n::tr("%1 is generated, so a change would not last. Change its source."),
                {file});
        }
        if (!draft.original().files.contains(file) && !redact::findSecretsInFiles({entry}).empty())
            return refuseAt(findSecretLine(draft, file),
                I18n::tr("%1 would get a copy of a secret. Move it into a variable or a file first."), {file});
    }
    return {};
}

std::string formatPlace(const SourceLocation& location)
{
    return Error{.message = {}, .file = location.file, .line = location.line}.toString();
}

/// Returns `finding` with its place in the user's files. A line of the changed files would mean nothing to the user.
lint::CheckFinding placeInOriginal(
    const PairDraft& draft, lint::CheckFinding finding, const std::vector<lint::CheckFinding>& before)
{
    const auto old = std::ranges::find_if(before, [&](const lint::CheckFinding& other) {
        return other.rule == finding.rule && other.location.file == finding.location.file &&
            other.message == finding.message;
    });
    const auto text = draft.original().files.find(finding.location.file);
    if (old != before.end())
        finding.location = old->location;
    else if (text == draft.original().files.end() || text->second != draft.text(finding.location.file))
        finding.location.line = 0;
    return finding;
}

void reportOpenPorts(PairPlatform& platform)
{
    PairDraft& draft = platform.draft();
    if (draft.result().files.empty())
        return;
    std::set<std::uint16_t> ports;
    for (const std::string& address : platform.sharedAddresses())
        ports.insert(lint::parseHostAndPort(address).port);
    for (const PairMember& member : draft.members())
        for (const lint::ServerSocket& socket : lint::listSockets(*member.server))
            if (draft.hasSecondMachine() ? !lint::isLoopback(socket.host)
                                         : member.isNew && !lint::hasOwnNetwork(*member.server))
                ports.insert(socket.port);
    const std::string list = joined(ports, ", ", [](std::uint16_t port) { return std::to_string(port); });
    if (draft.hasSecondMachine())
        draft.warn(I18n::tr("Allow TCP %1 and UDP %2 only between the machines. These ports have no password."),
            {list, std::to_string(lint::gossipPortOf(*draft.first(ServerKind::Alertmanager).server))});
    else if (!ports.empty())
        draft.note(I18n::tr("These ports are opened, and must be free: %1."), {list});
}

/// Returns the deployment of the last reading that has the pair's servers.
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

} // namespace

std::vector<lint::CheckFinding> checkSelection(deploy::DeploymentInput input, deploy::Deployment selected)
{
    input.deployment = std::move(selected);
    return lint::checkDeployment(input);
}

bool isDisconnection(const lint::CheckFinding& finding)
{
    static constexpr std::array rules{&lint::clusterNotConnected, &lint::clusterSwitchedOff, &lint::gossipHalfOpen,
        &lint::advertiseAddressMissing, &lint::advertiseAddressIsAName, &lint::advertisedAddressUnreachable,
        &lint::clusterLabelsDiffer, &lint::peerNamesEqual, &lint::duplicatePeerKeyInHelmValues,
        &lint::peerWaitExceedsGroupInterval, &lint::alertmanagerNotTargeted, &lint::alertmanagerUnknown,
        &lint::gossipPortAsTarget, &lint::pathPrefixMissing, &lint::alertsThroughLoadBalancer,
        &lint::replicaLabelInAlerts, &lint::sharedDataFolder, &lint::prometheusServersDiffer,
        &lint::alertmanagerConfigsDiffer};
    return finding.severity != lint::Severity::Hint && std::ranges::contains(rules, finding.rule, &lint::LintRule::id);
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
        const bool isOld = std::ranges::contains(before, finding.rule, &lint::CheckFinding::rule),
                   isError = finding.severity == lint::Severity::Error;
        const lint::LintRule& rule = lint::ruleOf(finding);
        const auto placed = placeInOriginal(draft, finding, before);
        if (isError && isOld && (rule.preventsStart || isDisconnection(finding)))
            return refuseInput({}, "%1", {formatFinding(placed)});
        if (isError && !isOld)
            return refuse(I18n::tr("The pair would not work: %1"), {formatFinding(placed)});
        if (isMissingSafeguard(finding) && mayShareNode(draft)) // reportSharedNodes() gives the reason
            continue;
        const bool isNewWarning = !isOld && finding.severity == lint::Severity::Warning;
        if (!(isError || isDisconnection(finding) || isNewWarning) || !reported.insert(finding.rule).second)
            continue;
        const bool mayLosePage = isError || rule.lossHeadline != nullptr;
        if (mayLosePage || isDisconnection(finding))
            reportFinding(draft, placed);
        else
            draft.note("%1", {formatFinding(placed)});
    }
    HALAB_TRY(checkSharedFiles(draft));
    reportOpenPorts(platform);
    reportWhatIsSingle(draft, findings);
    return reviewFiles(draft);
}

std::string formatFinding(const lint::CheckFinding& finding)
{
    return formatPlace(finding.location) + finding.message + " [" + finding.rule + "] " + finding.fix;
}

void reportFinding(PairDraft& draft, const lint::CheckFinding& finding)
{
    draft.warn("%1%2 [%3]", {formatPlace(finding.location), finding.message, finding.rule});
}

void reportWhatIsSingle(PairDraft& draft, const std::vector<lint::CheckFinding>& findings)
{
    if (draft.isOnOneMachine())
        draft.reportSingle(I18n::tr("All servers run on one machine. If it fails, nobody is paged."));
    if (const auto& routes = draft.first(ServerKind::Alertmanager)->alertmanager;
        routes && !deploy::hasIntegrations(*routes))
        draft.warn(I18n::tr("No receiver has an integration, so nobody is paged until you add one."));
    for (const ServerKind kind : {ServerKind::Prometheus, ServerKind::Alertmanager})
        if (draft.members(kind).size() == 1)
            draft.reportSingle(I18n::tr("%1 runs only once. If it fails, nobody is paged."), {lint::kindName(kind, 1)});
    reportOtherSenders(draft);
    const auto prometheus = draft.members(ServerKind::Prometheus);
    const auto receivesSamples = [](const deploy::ServerFlag& flag) {
        return flag.name.ends_with("-receiver") ||
            (flag.name == "enable-feature" && flag.value.value.contains("-receiver"));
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
    if (std::ranges::contains(findings, lint::noDeadMansSwitch.id, &lint::CheckFinding::rule))
        draft.reportSingle(I18n::tr("No heartbeat leaves your network, so nobody notices if all servers stop."));
}

std::vector<std::string> listManualLines(const deploy::DeploymentInput& input, const deploy::Deployment& deployment,
    const PairOptions& options, const Error& refusal)
{
    if (refusal.kind == ErrorKind::InvalidInput)
        return {};
    std::vector<std::string> out;
    for (const lint::CheckFinding& finding : checkSelection(input, deployment))
        if (isDisconnection(finding))
            appendUnique(out, redact::redactMessage(formatFinding(finding), deploy::findSecrets(deployment)));
    const auto hosts = options.machines.empty() ? std::vector<std::string>{"FIRST", "SECOND"} : options.machines;
    for (const ServerKind kind : options.kinds) {
        const auto servers = deployment.serversOfKind(kind);
        if (servers.size() != 1)
            continue;
        const deploy::DeployedServer& server = *servers.front();
        if (isManaged({&server})) { // After any other refusal, more replicas would do harm.
            if (refusal.kind == ErrorKind::Limit)
                appendUnique(out, lint::adviceFor(lint::singleReplica, deployment, server));
            continue;
        }
        out.push_back(formatPlace(server.location) +
            formatText(I18n::tr("Start a second %1 like this one, with data of its own."), {lint::kindName(kind, 1)}));
        if (kind != ServerKind::Alertmanager) {
            if (options.kinds.size() > 1 && input.deployment.serversOfKind(kind).size() > 1)
                out.push_back(
                    I18n::tr("If one of your other Prometheus servers is its replica, add --only=alertmanager."));
            continue;
        }
        if (const deploy::SourceValue* listener = server.flag("cluster.listen-address");
            listener != nullptr && lint::isGossipOff(server))
            out.push_back(formatPlace(listener->location) +
                I18n::tr("Remove the empty --cluster.listen-address, which switches gossip off."));
        const auto addressesAt = [&](std::uint16_t port, const std::string& separator) {
            return joined(hosts, separator, [&](const std::string& host) { return formatAddress(host, port); });
        };
        if (lint::hasOwnNetwork(server) && !options.machines.empty())
            out.push_back(
                formatText(I18n::tr("On each machine, publish TCP %1, TCP %2 and UDP %2 at its address, and give "
                                    "Alertmanager --cluster.advertise-address=ADDRESS:%2."),
                    {std::to_string(lint::webPortOf(server)), std::to_string(lint::gossipPortOf(server))}));
        out.insert(out.end(),
            {I18n::tr("To the flags of both Alertmanagers, add:"),
                "  --cluster.peer=" + addressesAt(lint::gossipPortOf(server), " --cluster.peer="),
                I18n::tr("In prometheus.yml, list both below alerting:"),
                "  - targets: ['" + addressesAt(lint::webPortOf(server), "', '") + "']"});
    }
    return out;
}

} // namespace halab::pairing
