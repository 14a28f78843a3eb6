#pragma once

// Builds seeded designs the way a user does, with the editor's gestures and forms. A design is sound unless one of the
// flaws below is planted in it.

#include "base/text.h"
#include "cluster/design/cluster_design.h"
#include "convert/cluster.h"
#include "convert/design_deployment.h"
#include "support/company_design.h"

#include <QtGlobal>

#include <algorithm>
#include <array>
#include <random>

namespace halab::test {

enum class DesignFlaw {
    MissingAlertLink,
    MissingGossip,
    OnePrometheus,
    OneAlertmanager,
    OneMachine,
    SlowIntervals,
    DifferingLabels,
    EmptyReceiver,
    RuleOnOneServer,
};
inline constexpr std::array designFlawNames{"missing alert link", "missing gossip", "one Prometheus",
    "one Alertmanager", "one machine", "slow intervals", "differing labels", "empty receiver", "rule on one server"};

class RandomDesign {
public:
    /// Builds a sound design. The same seed gives the same design with every compiler.
    explicit RandomDesign(unsigned seed)
        : m_random(seed)
    {
        const bool startsEmpty = oneIn(2);
        const int machineCount = oneIn(4) ? 3 : 2;
        const auto files = startsEmpty
            ? convert::buildEmptyCluster()
            : convert::buildCluster({.alertmanagers = machineCount, .machines = machineCount});
        m_design = halab::lab::designOf(convert::loadLabFromFiles(files.files).value());
        m_log = startsEmpty ? "empty canvas\n" : "Start cluster\n";
        addMachines(machineCount);
        if (startsEmpty)
            addServers(machineCount);
        renameServers();
        if (startsEmpty || oneIn(2))
            addReceiver(pick({"ops", "everyone", "noc"}), {{"routing", "rest"}});
        std::vector<std::string> teams{"db", "web", "payments", "search", "storage"};
        const std::size_t teamCount = m_random() % 3;
        for (std::size_t i = 0; i < teamCount; ++i)
            addTeam(takeOneOf(teams));
        addJob(pick({"node", "hosts", "linux"}), {});
        if (oneIn(2))
            addRule();
        std::string routing = pick({"instead", "as-well"});
        if (teamCount > 0 && !hasWarningRule()) // A pager that takes all alerts would leave the teams none.
            routing = "as-well";
        if (oneIn(3))
            addReceiver(
                pick({"on-call", "pager", "duty"}), {{"routing", routing}, {"matchers", R"(severity="critical")"}});
        if (oneIn(2))
            apply(addPart(PartKind::Receiver, {{"name", pick({"heartbeat", "snitch"})}, {"service", "heartbeat"}}));
        if (oneIn(4))
            apply(addPart(PartKind::Probe,
                {{"name", "site"}, {"prober", "box.example.org:9115"}, {"addresses", "https://example.org/"}}));
        if (oneIn(4))
            apply(addPart(PartKind::Inhibition, {}));
    }

    const halab::lab::ClusterDesign& design() const { return m_design; }
    /// Returns the edits so far, one on each line, for failure messages.
    const std::string& log() const { return m_log; }

    void plant(DesignFlaw flaw)
    {
        const auto prometheus = serversOfKind(NodeKind::Prometheus),
                   alertmanagers = serversOfKind(NodeKind::Alertmanager);
        switch (flaw) {
        case DesignFlaw::MissingAlertLink:
            return unlinkAll(halab::lab::LinkLayer::Alert, pick(alertmanagers));
        case DesignFlaw::MissingGossip:
            return unlinkAll(halab::lab::LinkLayer::Gossip, {});
        case DesignFlaw::OnePrometheus:
            return keepOne(prometheus);
        case DesignFlaw::OneAlertmanager:
            return keepOne(alertmanagers);
        case DesignFlaw::OneMachine:
            return moveAllTo(pick(m_design.site.machines).name);
        case DesignFlaw::SlowIntervals:
            return apply(configure({PartKind::Server, prometheus.front()},
                {{"evaluation_interval", pick({"2m", "3m"})}, {"scrape_interval", "2m"}}));
        case DesignFlaw::DifferingLabels:
            return apply(configure({PartKind::Rule, "InstanceDown"}, {{"labels", R"(site="b")"}}, pick(prometheus)));
        case DesignFlaw::EmptyReceiver:
            return removeReceiversOfAllAlerts();
        case DesignFlaw::RuleOnOneServer:
            return apply(halab::lab::makePartEdit(
                DesignEdit::removePart, {PartKind::Rule, "InstanceDown"}, {}, pick(prometheus)));
        }
    }

private:
    using DesignEdit = halab::lab::DesignEdit;
    using FormValues = halab::lab::FormValues;
    using NodeKind = halab::lab::NodeKind;
    using PartKind = halab::lab::PartKind;

    static DesignEdit configure(const halab::lab::DesignPart& part, FormValues values, std::string onlyNode = {})
    {
        return halab::lab::makePartEdit(DesignEdit::configure, part, std::move(values), std::move(onlyNode));
    }

    bool oneIn(unsigned count) { return m_random() % count == 0; }
    template <class Item = std::string> Item pick(const std::vector<Item>& items)
    {
        return items[m_random() % items.size()];
    }
    std::string pick(std::initializer_list<const char*> items) { return items.begin()[m_random() % items.size()]; }
    std::string takeOneOf(std::vector<std::string>& items)
    {
        std::string out = pick(items);
        std::erase(items, out);
        return out;
    }

    void apply(const DesignEdit& edit)
    {
        m_log += edit.verb + " " + edit.part + edit.layer + " " + edit.name + " " + edit.to + edit.onlyNode +
            joined(edit.values, "", [](const auto& entry) { return "; " + entry.first + "=" + entry.second; }) + "\n";
        if (const auto result = applyDesignEdit(m_design, edit); !result)
            qFatal("%s\n%s", result.error().toString().c_str(), m_log.c_str());
    }

    std::vector<std::string> serversOfKind(NodeKind kind) const
    {
        std::vector<std::string> out;
        for (const halab::lab::NodeSpec& node : m_design.nodes)
            if (node.kind == kind)
                out.push_back(node.name);
        return out;
    }

    bool hasWarningRule() const
    {
        return std::ranges::any_of(halab::lab::listDesignParts(m_design, PartKind::Rule), [&](const std::string& name) {
            return readForm(m_design, {PartKind::Rule, name}).values().at("severity") == "warning";
        });
    }

    /// Adds the machines, or fills in the forms of those that the design started with.
    void addMachines(int count)
    {
        const std::string stem = pick({"mon", "watch-", "ops0"}),
                          domain = pick({"", ".example.org", ".corp.example.com"});
        const std::string network = "10." + std::to_string(m_random() % 250) + ".0.1";
        const bool hasZones = oneIn(4);
        const auto existing = halab::lab::listDesignParts(m_design, PartKind::Machine);
        for (int i = 0; i < count; ++i) {
            const std::string number = std::to_string(i + 1);
            apply(configure({PartKind::Machine, existing.empty() ? "" : existing.at(std::size_t(i))},
                {{"name", stem + number + domain}, {"address", network + number},
                    {"zone", hasZones ? "zone-" + number : ""}}));
        }
    }

    void addServers(int alertmanagerCount)
    {
        for (int i = 0; i < alertmanagerCount; ++i) {
            if (i < 2)
                apply({.verb = DesignEdit::addNode, .name = "prometheus"});
            apply({.verb = DesignEdit::addNode, .name = "alertmanager"});
        }
    }

    void renameServers()
    {
        if (!oneIn(3))
            return;
        for (const NodeKind kind : {NodeKind::Prometheus, NodeKind::Alertmanager}) {
            const std::string stem =
                kind == NodeKind::Prometheus ? pick({"prom-", "metrics-"}) : pick({"am-", "alerts-"});
            char suffix = 'a';
            for (const std::string& name : serversOfKind(kind))
                apply({.verb = DesignEdit::rename, .name = name, .to = stem + suffix++});
        }
    }

    void addReceiver(const std::string& name, FormValues values)
    {
        const std::string service = pick({"slack", "pagerduty", "email", "teams", "telegram", "webhook"});
        values.insert({{"name", name}, {"service", service}});
        if (service == "slack")
            values["channel"] = "#" + name;
        else if (service == "email")
            values.insert(
                {{"to", name + "@example.org"}, {"from", "alerts@example.org"}, {"smarthost", "mail.example.org:587"}});
        else if (service == "telegram")
            values["chat_id"] = "-100" + std::to_string(m_random() % 100000);
        else if (service == "webhook" && oneIn(2))
            values["url"] = "https://" + name + ".example.org/";
        apply(addPart(PartKind::Receiver, std::move(values)));
    }

    void addJob(const std::string& name, const std::string& labels)
    {
        const int count = 1 + int(m_random() % 3);
        apply(addPart(PartKind::Targets,
            {{"name", name}, {"addresses", numberedAddresses(name, count, "9100")}, {"labels", labels}}));
    }

    /// Adds a job and the receiver of its alerts.
    void addTeam(const std::string& team)
    {
        const std::string job = team + pick({"", "-hosts", "-prod"});
        const std::string label = pick({"team", "owner", "job"});
        const std::string matcher = label + "=\"" + (label == "job" ? job : team) + '"';
        addJob(job, label == "job" ? "" : matcher);
        const std::string routing = oneIn(4) ? "as-well" : "instead";
        addReceiver(team + pick({"-team", "-oncall"}), {{"routing", routing}, {"matchers", matcher}});
    }

    void addRule()
    {
        apply(addPart(PartKind::Rule,
            oneIn(2) ? FormValues{{"preset", pick({"DiskAlmostFull", "DiskFullSoon", "MemoryLow"})}}
                     : FormValues{{"name", pick({"LoadHigh", "HostBusy"})}, {"expression", "node_load5 > 4"},
                           {"for", pick({"2m", "5m", "10m"})}, {"severity", pick({"warning", "critical"})}}));
    }

    /// Removes the links of `layer` that lead to `node`, or all of them if it is empty.
    void unlinkAll(halab::lab::LinkLayer layer, const std::string& node)
    {
        for (const halab::lab::DesignLink& link : halab::lab::listDesignLinks(m_design.nodes))
            if (link.layer == layer && (node.empty() || link.to == node) && // one edit may remove several
                std::ranges::contains(halab::lab::listDesignLinks(m_design.nodes), link))
                apply(makeLinkEdit(DesignEdit::unlink, link));
    }

    void keepOne(std::vector<std::string> servers)
    {
        takeOneOf(servers);
        for (const std::string& name : servers)
            apply({.verb = DesignEdit::remove, .name = name});
    }

    void moveAllTo(const std::string& machine)
    {
        for (const NodeKind kind : {NodeKind::Prometheus, NodeKind::Alertmanager})
            for (const std::string& name : serversOfKind(kind))
                if (std::ranges::find(m_design.nodes, name, &halab::lab::NodeSpec::name)->machine != machine)
                    apply({.verb = DesignEdit::move, .name = name, .to = machine});
    }

    /// Leaves only the receivers of teams and of the heartbeat, so that other alerts end at a receiver that drops them.
    void removeReceiversOfAllAlerts()
    {
        addTeam("edge");
        for (const std::string& name : halab::lab::listDesignParts(m_design, PartKind::Receiver))
            if (auto values = readForm(m_design, {PartKind::Receiver, name}).values();
                values["routing"] == "rest" || values["matchers"].starts_with("severity"))
                apply(halab::lab::makePartEdit(DesignEdit::removePart, {PartKind::Receiver, name}));
    }

    std::mt19937 m_random;
    halab::lab::ClusterDesign m_design;
    std::string m_log;
};

/// The seeds below soundDesignCount give sound designs, and the others each flaw in turn.
inline constexpr unsigned soundDesignCount = 28, seededDesignCount = 100;

inline DesignFlaw flawOfSeed(unsigned seed) { return DesignFlaw((seed - soundDesignCount) % designFlawNames.size()); }

inline RandomDesign makeSeededDesign(unsigned seed)
{
    RandomDesign out(seed);
    if (seed >= soundDesignCount)
        out.plant(flawOfSeed(seed));
    return out;
}

} // namespace halab::test
