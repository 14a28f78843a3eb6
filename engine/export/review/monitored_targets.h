#pragma once

// Groups the targets of a deployment into classes, and tells which of them a rule reads. Used by alert_routing.cpp.

#include "export/review/alerting_setup.h"
#include "lint/address_resolver.h"
#include "settings/alert_condition.h"
#include "settings/exporters.h"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace halab::exports {

/// Targets for which a rule can fire.
struct RuleTargets {
    std::size_t index = 0; ///< Into MonitoredTargets::classes().
    bool isLikely = true; ///< False if nothing suggests that they have the rule's metric.
    std::vector<const AlertSender*> senders = {}; ///< The servers that scrape them and have the rule.
};

class MonitoredTargets {
public:
    /// Targets that one of `matchers` tells apart are in different classes. `setup` must outlive this object.
    MonitoredTargets(const AlertingSetup& setup, const std::vector<model::Matcher>& matchers);

    const std::vector<deploy::TargetClass>& classes() const { return m_classes; }
    /// Returns the jobs with a static target whose exporter is neither declared nor evident from its address.
    std::set<std::string> listJobsWithoutExporter() const;
    /// `isRecorded` is true if the condition reads the results of other rules.
    std::vector<RuleTargets> findTargetsOf(
        const DeployedRule& rule, const deploy::AlertCondition& condition, bool isRecorded) const;

private:
    /// The program behind a target.
    struct Program {
        const deploy::KnownExporter* exporter = nullptr;
        const deploy::KnownExporter* ownerOfPort = nullptr;
        bool isApplication = false; ///< Its job declares that it is none of the known exporters.
        bool isProbe = false, isDiscovered = false;

        auto operator<=>(const Program&) const = default;
    };
    /// The evidence that a target has a metric, from none to strong.
    enum class Evidence {
        None,
        Unusual, ///< Counts only if no target is likely. An exporter can be extended with any metric.
        Possible,
        Presumed, ///< Counts unless another target has strong evidence.
        Strong,
    };
    struct ClassFacts {
        std::set<const AlertSender*> senders;
        std::set<Program> programs;
    };

    static std::map<std::pair<std::string, std::string>, Program> identifyPrograms(
        const AlertSender& sender, const lint::AddressResolver& resolver);
    static Evidence weighEvidence(
        const Program& program, const std::string& job, const deploy::AlertCondition& condition, bool isRecorded);

    std::vector<deploy::TargetClass> m_classes;
    std::vector<ClassFacts> m_facts; ///< By class.
};

} // namespace halab::exports
