// Converts a deployment into a lab cluster. The servers run with their own configuration files, whose addresses resolve
// to lab nodes. Mocks replace the services that the lab lacks.

#include "base/append_unique.h"
#include "base/display_escape.h"
#include "base/durations.h"
#include "base/i18n.h"
#include "base/text.h"
#include "cluster/design/lab_text.h"
#include "convert/server_node.h"
#include "convert/spurious_alerts.h"
#include "convert/translation/operated_nodes.h"
#include "convert/translation/placeholder_values.h"
#include "convert/translation/rejected_settings.h"
#include "convert/translation/translation.h"
#include "deploy/secrets.h"
#include "exercise/lab_files.h"
#include "lint/rule.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace halab::convert {

namespace translation {

namespace {

/// Returns how long the cluster needs to settle: 15 s for startup, plus twice the longest scrape or evaluation
/// interval. The interval is capped at two minutes.
Duration settlingTimeOf(const deploy::Deployment& deployment)
{
    constexpr Duration start = std::chrono::seconds{15}, intervalMax = std::chrono::minutes{2};
    Duration longest{};
    for (const deploy::DeployedServer& server : deployment.servers) {
        if (!server.prometheus)
            continue;
        longest = std::max({longest, server.prometheus->scrapeInterval, server.prometheus->evaluationInterval});
        for (const deploy::ScrapeJob& job : server.prometheus->jobs)
            longest = std::max(longest, job.interval.value_or(longest));
    }
    return start + 2 * std::min(longest, intervalMax);
}

/// Adds notes about the lint findings whose faults do not occur in the simulated lab. There is one note per lint rule,
/// which lists the locations of that rule's findings.
void addUnreproducedFaultNotes(const std::vector<lint::CheckFinding>& findings, ClusterNotes& notes)
{
    std::map<std::string, std::pair<std::set<std::string>, std::string>> byRule;
    for (const lint::CheckFinding& finding : findings)
        if (finding.severity != lint::Severity::Hint && lint::ruleOf(finding).isMaskedByLab)
            byRule.try_emplace(finding.rule, std::set<std::string>(), finding.message)
                .first->second.first.insert(formatFileAndLine(finding.location));
    for (const auto& [rule, locationsAndMessage] : byRule)
        notes.emplace_back(formatText(I18n::tr("%1: The lab does not show this fault: %2"),
            {joinAbbreviated(locationsAndMessage.first), locationsAndMessage.second}));
}

ClusterNote::Kind noteKindOf(const deploy::Gap& gap)
{
    if (gap.key == deploy::otherDeploymentKey)
        return ClusterNote::Kind::OtherDeployment;
    if (gap.reason == deploy::Gap::Reason::Unreadable)
        return ClusterNote::Kind::Broken;
    return gap.reason == deploy::Gap::Reason::Assumed ? ClusterNote::Kind::General : ClusterNote::Kind::Unread;
}

/// Adds a note for each part of the deployment that could not be read or determined. Skips what does not matter to a
/// lab: storage, releases, and flags that the lab sets itself.
void addGapNotes(deploy::Deployment deployment, ClusterNotes& notes)
{
    for (deploy::DeployedServer& server : deployment.servers)
        std::erase_if(server.flags, [](const deploy::ServerFlag& flag) { return isLabManagedFlag(flag.name); });
    for (const deploy::GapWithServers& listed : deploy::gapsOf(deployment))
        if (const deploy::ServerAspect aspect = listed.gap.aspect;
            aspect != deploy::ServerAspect::Storage && aspect != deploy::ServerAspect::Release)
            notes.emplace_back(deploy::formatGapLine(listed), noteKindOf(listed.gap));
}

} // namespace

Result<ClusterNodes> DeploymentTranslator::run(const ClusterNotes& earlierNotes, ClusterNotes guesses)
{
    m_guesses = std::move(guesses);
    HALAB_TRY(addServers());
    if (m_nodes.empty())
        return fail(ErrorKind::NotFound, "it contains neither a Prometheus nor an Alertmanager");
    ClusterNodes out;
    for (const deploy::DeployedServer& server : m_input.deployment.servers) {
        if (server.prometheus) {
            connectAlerts(server);
            connectScrapes(server);
        } else if (server.kind == deploy::ServerKind::Alertmanager) {
            connectAlertmanager(server);
        }
        if (server.kind != deploy::ServerKind::Other)
            out.nodeNameByServer[server.name] = nodesOf(server).front()->name;
        for (const NodeSpec* node : nodesOf(server))
            out.serverNameByNode[node->name] = server.name;
    }
    addMissingNodes();
    addExpectedSeries(m_input.deployment, m_nodes, m_notes);
    publishWebPorts();
    simplifyAliases();
    for (const UnreachableAddress& unreachable : m_unreachable) {
        keepUnreachable(unreachable);
        if (unreachable.purpose != AddressPurpose::Scrape)
            continue;
        for (NodeSpec* scraper : nodesOf(*unreachable.from))
            appendUnique(scraper->unreachable, unreachable.address.value);
    }
    static constexpr std::array order{
        NodeKind::Alertmanager, NodeKind::Prometheus, NodeKind::Receiver, NodeKind::Target};
    std::ranges::stable_sort(m_nodes, {}, [](const NodeSpec& node) { return std::ranges::find(order, node.kind); });
    out.site = m_machines.siteOf(m_nodes);
    m_machines.addAssumptionNotes(m_nodes, m_faultNotes);
    out.nodes = std::move(m_nodes);
    out.settlingTime = settlingTimeOf(m_input.deployment);
    out.notes = std::move(m_faultNotes);
    out.notes.append_range(earlierNotes);
    out.notes.append_range(m_guesses);
    out.notes.append_range(m_notes);
    out.guesses = std::move(m_guesses);
    out.proxiedReceivers = std::move(m_proxiedReceivers);
    return out;
}

} // namespace translation

lab::NodeSpec* ClusterNodes::nodeFor(const std::string& server)
{
    const auto name = nodeNameByServer.find(server);
    const auto node =
        name == nodeNameByServer.end() ? nodes.end() : std::ranges::find(nodes, name->second, &lab::NodeSpec::name);
    return node == nodes.end() ? nullptr : &*node;
}

Result<ClusterNodes> makeClusterNodes(const deploy::Deployment& deployment, MockNaming naming)
{
    auto findings = deployment.isRunning ? std::vector<lint::CheckFinding>()
                                         : lint::checkDeployment(translation::toDeploymentInput(deployment));
    ClusterNotes notes;
    translation::addUnreproducedFaultNotes(findings, notes);
    translation::addGapNotes(deployment, notes);
    ClusterNotes guesses;
    auto withFiles = withOperatorFiles(deployment, notes, guesses);
    if (!deployment.isRunning)
        std::ranges::move(fillPlaceholderValues(withFiles), std::back_inserter(notes));
    auto cluster = translation::DeploymentTranslator(std::move(withFiles), std::move(findings), naming)
                       .run(notes, std::move(guesses));
    const auto secrets = deploy::findSecrets(deployment);
    if (!cluster) {
        cluster.error().message = redact::redactMessage(cluster.error().message, secrets);
        return cluster;
    }
    for (auto* sentences : {&cluster->notes, &cluster->guesses})
        for (ClusterNote& note : *sentences)
            note.text = redact::redactMessage(note.text, secrets);
    return cluster;
}

Result<ClusterNodes> makeNodesWithoutRejectedSettings(deploy::Deployment deployment, MockNaming naming)
{
    const auto secrets = deploy::findSecrets(deployment);
    std::vector<std::string> caveats;
    ClusterNotes notes;
    if (!deployment.isRunning)
        for (const deploy::Gap& gap : removeRejectedSettings(deployment, caveats))
            notes.emplace_back(formatText(I18n::tr("%1: The lab does not show this fault: %2"),
                {formatFileAndLine(gap.location), redact::redactMessage(gap.text, secrets)}));
    for (const std::string& caveat : caveats)
        notes.emplace_back(redact::redactMessage(caveat, secrets));
    auto out = makeClusterNodes(deployment, naming);
    if (out)
        out->notes.insert(out->notes.begin(), notes.begin(), notes.end());
    return out;
}

ClusterFiles toLabFolder(const ClusterNodes& cluster, const std::string& title)
{
    ClusterNotes notes;
    std::set<std::string> seenNotes; // Several nodes can produce the same note.
    for (const ClusterNote& note : cluster.notes)
        if (seenNotes.insert(note.text).second)
            notes.emplace_back(escapeLineForDisplay(note.text), note.kind, note.node);
    std::string setup;
    for (const ClusterSilence& silence : cluster.silences)
        setup += "- silence.create:\n    at: " + silence.node +
            "\n    matchers: " + yaml::quoteScalar(silence.matchers) +
            "\n    for: " + formatGoDuration(silence.duration) +
            "\n    comment: " + yaml::quoteScalar(silence.comment) + "\n";
    const lab::ClusterMetadata head{.title = title,
        .timingsYaml = {},
        .notes = textsOf(notes),
        .setupYaml = setup.empty() ? setup : "setup:\n" + setup,
        .site = cluster.site};
    return {.files = lab::generateLabFiles(head, cluster.nodes), .notes = notes};
}

Result<ClusterFiles> makeClusterFiles(const deploy::Deployment& deployment, const std::string& title, MockNaming naming)
{
    auto cluster = makeNodesWithoutRejectedSettings(deployment, naming);
    HALAB_TRY(cluster);
    if (const auto alerts = findAbsenceAlerts(deployment); !alerts.empty())
        silenceSpuriousAlerts(
            *cluster, [&](const std::string& alert, const std::string& /*labels*/) { return alerts.contains(alert); });
    auto out = toLabFolder(*cluster, title);
    for (const auto& [path, text] : out.files) // The loader would point to a line of the generated lab.yaml.
        if (text.size() > lab::LabFiles::fileBytesMax)
            return fail(ErrorKind::Limit,
                std::string(fileNameOf(path)) + " is larger than " +
                    std::to_string(lab::LabFiles::fileBytesMax >> 20U) +
                    " MiB, the limit for one file of a lab; split it, or leave it out");
    return out;
}

} // namespace halab::convert
