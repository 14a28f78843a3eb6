// Converts a deployment into a lab cluster. Its servers run with their own files, the addresses in these resolve to lab
// nodes, and stand-ins replace what is missing.

#include "analysis/cluster/invented.h"
#include "analysis/cluster/operated_nodes.h"
#include "analysis/cluster/server_node.h"
#include "analysis/cluster/translation.h"
#include "analysis/cluster/ways.h"
#include "base/durations.h"
#include "base/text.h"
#include "base/visible.h"
#include "base/words.h"
#include "cluster/design/lab_text.h"
#include "deploy/secrets.h"
#include "redact/messages.h"

#include <algorithm>
#include <array>

namespace halab::deploy {

namespace translation {

namespace {

/// Returns the time needed for startup, two scrapes and two evaluations. Intervals count as two minutes at most.
Duration settlingOf(const Deployment& deployment)
{
    constexpr Duration start = std::chrono::seconds{15}, intervalMax = std::chrono::minutes{2};
    Duration longest{};
    for (const Server& server : deployment.servers) {
        if (!server.prometheus)
            continue;
        longest = std::max({longest, server.prometheus->scrapeInterval, server.prometheus->evaluationInterval});
        for (const ScrapeJob& job : server.prometheus->jobs)
            longest = std::max(longest, job.interval.value_or(longest));
    }
    return start + 2 * std::min(longest, intervalMax);
}

/// Adds notes about the findings that the lab does not reproduce: one per rule, with all its locations.
void addHealed(const std::vector<lint::Finding>& findings, std::vector<std::string>& notes)
{
    std::map<std::string, std::pair<std::set<std::string>, std::string>> byRule;
    for (const lint::Finding& finding : findings)
        if (isHealedInLab(finding))
            byRule.try_emplace(finding.rule, std::set<std::string>(), finding.message)
                .first->second.first.insert(placeText(finding.place));
    for (const auto& [rule, one] : byRule)
        notes.push_back(filled(Words::tr("%1: The lab does not show this fault: %2"), {someOf(one.first), one.second}));
}

/// Adds notes about the unread parts of the deployment that matter to a lab.
void addGaps(Deployment deployment, std::vector<std::string>& notes)
{
    for (Server& server : deployment.servers)
        std::erase_if(server.flags, [](const Flag& flag) { return isFlagOfLab(flag.name); });
    for (const ListedGap& listed : gapsOf(deployment))
        if (const Aspect aspect = listed.gap.aspect; aspect != Aspect::Storage && aspect != Aspect::Release)
            notes.push_back(asLine(listed));
}

} // namespace

Result<ClusterNodes> Translation::run(const std::vector<std::string>& known)
{
    HALAB_TRY(addServers());
    if (m_nodes.empty())
        return fail(ErrorKind::NotFound, "it contains neither a Prometheus nor an Alertmanager");
    ClusterNodes out;
    for (const Server& server : m_reading.deployment.servers) {
        if (server.prometheus) {
            connectAlerts(server);
            connectScrapes(server);
        } else if (server.kind == Kind::Alertmanager) {
            connectAlertmanager(server);
        }
        if (server.kind != Kind::Other)
            out.nodeNames[server.name] = nodesOf(server).front()->name;
        for (const NodeSpec* node : nodesOf(server))
            out.serverNames[node->name] = server.name;
    }
    addMissing();
    addMissedSeries(m_reading.deployment, m_nodes, m_notes);
    addPublished();
    tidyNames();
    for (const Closed& closed : m_closed) {
        keepClosed(closed);
        if (closed.errand == Errand::Scrape)
            out.closedTargets.insert(closed.address.value);
    }
    static constexpr std::array order{
        NodeKind::Alertmanager, NodeKind::Prometheus, NodeKind::Receiver, NodeKind::Target};
    std::ranges::stable_sort(m_nodes, {}, [](const NodeSpec& node) { return std::ranges::find(order, node.kind); });
    out.site = m_machines.siteOf(m_nodes);
    m_machines.tell(m_nodes, m_faults);
    out.nodes = std::move(m_nodes);
    out.settling = settlingOf(m_reading.deployment);
    out.notes = std::move(m_faults);
    out.notes.insert(out.notes.end(), known.begin(), known.end());
    out.notes.insert(out.notes.end(), m_notes.begin(), m_notes.end());
    return out;
}

} // namespace translation

lab::NodeSpec* ClusterNodes::nodeFor(const std::string& server)
{
    const auto name = nodeNames.find(server);
    const auto node =
        name == nodeNames.end() ? nodes.end() : std::ranges::find(nodes, name->second, &lab::NodeSpec::name);
    return node == nodes.end() ? nullptr : &*node;
}

Result<ClusterNodes> nodesOf(const Deployment& deployment)
{
    auto findings =
        deployment.isRunning ? std::vector<lint::Finding>() : lint::check(translation::readingOf(deployment));
    std::vector<std::string> notes;
    translation::addHealed(findings, notes);
    translation::addGaps(deployment, notes);
    auto withFiles = withOperatorsFiles(deployment, notes);
    auto cluster = translation::Translation(std::move(withFiles), std::move(findings)).run(notes);
    const auto secrets = findSecrets(deployment);
    if (!cluster) {
        cluster.error().message = redact::redactMessage(cluster.error().message, secrets);
        return cluster;
    }
    for (std::string& note : cluster->notes)
        note = redact::redactMessage(note, secrets);
    return cluster;
}

ClusterFiles labFolderOf(const ClusterNodes& cluster, const std::string& title)
{
    std::vector<std::string> notes;
    std::set<std::string> said; // Several nodes can produce the same note.
    for (const std::string& note : cluster.notes)
        if (said.insert(note).second)
            notes.push_back(visibleLine(note));
    std::string setup;
    for (const ClusterSilence& silence : cluster.silences)
        setup += "- silence.create:\n    at: " + silence.at + "\n    matchers: " + yaml::quoteScalar(silence.matchers) +
            "\n    for: " + formatGoDuration(silence.lasts) + "\n    comment: " + yaml::quoteScalar(silence.comment) +
            "\n";
    const lab::ClusterHead head{.title = title,
        .timings = {},
        .notes = notes,
        .setup = setup.empty() ? setup : "setup:\n" + setup,
        .site = cluster.site};
    return {.files = lab::labFiles(head, cluster.nodes), .notes = notes};
}

Result<ClusterFiles> clusterOf(const Deployment& deployment, const std::string& title)
{
    auto cluster = nodesOf(deployment);
    HALAB_TRY(cluster);
    if (const auto alerts = alertsOfAbsence(deployment); !alerts.empty())
        silenceInvented(
            *cluster, [&](const std::string& alert, const std::string& /*labels*/) { return alerts.contains(alert); });
    return labFolderOf(*cluster, title);
}

} // namespace halab::deploy
