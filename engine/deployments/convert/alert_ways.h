#pragma once

// Follows the alerts of a design through its nodes, for the list "Who gets what" and the way that the topology lights.

#include "cluster/design/design_links.h"
#include "cluster/design/forms/design_form.h"
#include "convert/routing_losses.h"
#include "settings/inhibitions.h"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

namespace halab::convert {

/// All texts are translated.
struct AlertWay {
    std::string title;
    std::string labels = {}; ///< Those that all of `examples` have.
    std::string sentence = {}; ///< Who is notified and when, and what the alerts inhibit.
    std::set<std::string> nodes = {}; ///< The targets, servers and receivers on the way.
    std::set<std::string> inhibitedNodes = {}; ///< The receivers that miss other alerts while these fire.
    std::vector<std::string> senders = {}; ///< The Prometheus servers among `nodes`.
    /// One alert for each route that the way takes, as its rule fires it. Empty unless a rule is followed.
    std::vector<model::Labels> examples = {};
};

/// A row of the list.
struct AlertWayEntry {
    lab::DesignPart part; ///< A rule or an inhibition. A rule without a name stands for those that an export adds.
    std::string title, receivers;
    bool reachesNobody = false;
};

class AlertWays {
public:
    /// `nodes` are those of `design` with their mocks.
    AlertWays(const lab::ClusterDesign& design, const std::vector<lab::NodeSpec>& nodes,
        std::shared_ptr<const exports::AlertRouting> routing);

    std::vector<AlertWayEntry> listEntries() const;
    using RuleExamples = std::vector<std::pair<std::string, model::Labels>>;
    /// Returns the name and one alert of each of the user's rules that can fire.
    RuleExamples listExampleOfEachRule() const;
    /// Returns the parts that lead to `node`, if it is a target or a receiver.
    std::vector<lab::DesignPart> partsOf(const std::string& node) const;
    /// Returns the nodes that the alerts of `part` pass from target to receiver, with a description.
    AlertWay follow(const lab::DesignPart& part) const;

private:
    AlertSelection select(const lab::DesignPart& part) const;
    deploy::InhibitRules inhibitRulesOf(const lab::DesignPart& part) const;
    void addNodesOf(lab::PartKind kind, const std::string& name, std::set<std::string>& out) const;
    void addServers(const std::set<std::string>& firing, AlertWay& way) const;
    std::string describeArrival(const AlertSelection& alerts) const;
    void addInhibited(const lab::DesignPart& part, const AlertSelection& alerts, AlertWay& way) const;
    void addExamples(const AlertSelection& alerts, AlertWay& way) const;

    std::shared_ptr<const exports::AlertRouting> m_routing;
    std::vector<std::pair<lab::DesignPart, std::string>> m_nodesOfParts;
    std::vector<lab::DesignLink> m_alertLinks;
    std::map<std::string, std::string> m_evaluatedReplicas; ///< For each Prometheus, the first with the same files.
    deploy::InhibitRules m_inhibitRules;
};

} // namespace halab::convert
