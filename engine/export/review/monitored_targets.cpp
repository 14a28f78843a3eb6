#include "export/review/monitored_targets.h"

#include "base/append_unique.h"
#include "export/plan.h"

#include <algorithm>
#include <array>

namespace halab::exports {

namespace {

/// Returns true for the metrics that Prometheus writes about each target.
bool isScrapeMetric(const std::string& metric) { return metric == "up" || metric.starts_with("scrape_"); }

/// Returns true for the metrics of client libraries, which most programs have.
bool isLibraryMetric(const std::string& metric)
{
    static constexpr auto prefixes = std::to_array<std::string_view>({"go_", "process_", "promhttp_"});
    return std::ranges::any_of(prefixes, [&](std::string_view prefix) { return metric.starts_with(prefix); });
}

bool isJobNamedAfter(const std::string& job, const deploy::KnownExporter& exporter)
{
    return job.find(exporter.id) != std::string::npos;
}

/// Returns the exporter that a target's default port suggests, or nullptr. Applications often use the ports of
/// Prometheus and Alertmanager, so these count only in a job that is named after a server.
const deploy::KnownExporter* guessExporter(const std::string& job, const deploy::KnownExporter* ownerOfPort)
{
    const auto namesServer = [&](const deploy::KnownExporter& exporter) {
        return exporter.isServer && isJobNamedAfter(job, exporter);
    };
    return ownerOfPort == nullptr || !ownerOfPort->isServer || std::ranges::any_of(deploy::knownExporters, namesServer)
        ? ownerOfPort
        : nullptr;
}

} // namespace

MonitoredTargets::MonitoredTargets(const AlertingSetup& setup, const std::vector<model::Matcher>& matchers)
{
    const lint::AddressResolver resolver(setup.deployment());
    std::map<std::pair<std::string, model::Labels>, std::size_t> indexByKey;
    const auto add = [&](const AlertSender& sender, const deploy::TargetClass& targets) -> ClassFacts& {
        const auto [entry, isNew] = indexByKey.try_emplace({targets.job, targets.labels}, m_classes.size());
        if (isNew) {
            m_classes.push_back(targets);
            m_facts.emplace_back();
        } else if (auto& known = m_classes[entry->second].addresses; known != targets.addresses) {
            for (const std::string& address : targets.addresses)
                appendUnique(known, address);
        }
        m_facts[entry->second].senders.insert(&sender);
        return m_facts[entry->second];
    };
    for (const AlertSender& sender : setup.senders()) {
        const auto programs = identifyPrograms(sender, resolver);
        for (const deploy::TargetClass& targets : deploy::classifyTargets(sender.targets, matchers)) {
            ClassFacts& facts = add(sender, targets);
            for (const std::string& address : targets.addresses)
                facts.programs.insert(programs.at({targets.job, address}));
        }
        for (const deploy::TargetClass& targets : sender.discoveredTargets)
            add(sender, targets).programs.insert({.isDiscovered = true});
    }
}

std::map<std::pair<std::string, std::string>, MonitoredTargets::Program> MonitoredTargets::identifyPrograms(
    const AlertSender& sender, const lint::AddressResolver& resolver)
{
    std::map<std::string_view, const deploy::ScrapeJob*> jobs;
    for (const deploy::ScrapeJob& job : sender.jobs)
        jobs.emplace(job.name.value, &job);
    std::map<std::pair<std::string, std::string>, Program> out;
    for (const deploy::StaticTarget& target : sender.targets) {
        const std::string& name = std::get<0>(target.position);
        const deploy::ScrapeJob& job = *jobs.at(name);
        std::string declared;
        // An invalid file may have two jobs of one name.
        if (const std::size_t group = std::get<1>(target.position);
            group < job.staticGroups.size() && job.staticGroups[group].labels.contains(deploy::exporterLabel))
            declared = job.staticGroups[group].labels.at(deploy::exporterLabel);
        Program program{.exporter = deploy::findExporter(declared),
            .ownerOfPort = deploy::findExporterOfPort(target.scrapedAddress),
            .isApplication = declared == deploy::applicationExporterId,
            .isProbe = job.exporterAddress.has_value()};
        if (program.exporter == nullptr && !program.isApplication) {
            const bool mayBeServer = program.ownerOfPort == nullptr || program.ownerOfPort->isServer;
            const auto* server =
                mayBeServer ? resolver.findIntendedServer(*sender.server, target.scrapedAddress) : nullptr;
            program.exporter = server != nullptr ? deploy::findExporter(programName(server->kind))
                                                 : guessExporter(name, program.ownerOfPort);
        }
        out.emplace(std::pair(name, target.address), program);
    }
    return out;
}

MonitoredTargets::Evidence MonitoredTargets::weighEvidence(
    const Program& program, const std::string& job, const deploy::AlertCondition& condition, bool isRecorded)
{
    using enum Evidence;
    const std::string& metric = condition.metric();
    const deploy::KnownExporter* owner = deploy::findExporterOfMetric(metric);
    if (isScrapeMetric(metric) || (owner != nullptr && owner == program.exporter))
        return Strong;
    if (isLibraryMetric(metric))
        return program.exporter != nullptr || condition.selectsTargets() ? Strong : Possible;
    const bool isServer = program.exporter != nullptr && program.exporter->isServer;
    if (isServer || (owner != nullptr && (program.exporter != nullptr || program.isApplication)))
        return condition.selectsTargets() ? Unusual : None;
    if (condition.likelyReadsJob(job, program.isProbe) || (owner != nullptr && isJobNamedAfter(job, *owner)))
        return Strong;
    if (owner != nullptr && owner->isServer && !program.isDiscovered)
        return owner == program.ownerOfPort ? Strong : None;
    if (isRecorded)
        return Possible;
    if (program.exporter != nullptr)
        return Unusual;
    return program.isApplication ? Presumed : Possible;
}

std::vector<RuleTargets> MonitoredTargets::findTargetsOf(
    const DeployedRule& rule, const deploy::AlertCondition& condition, bool isRecorded) const
{
    using enum Evidence;
    std::vector<std::pair<RuleTargets, Evidence>> candidates;
    Evidence best = None;
    for (std::size_t i = 0; i < m_classes.size() && !condition.firesWithoutSeries(); ++i) {
        if (!condition.mayMatchTarget(m_classes[i].labels))
            continue;
        RuleTargets targets{.index = i};
        std::ranges::copy_if(rule.senders, std::back_inserter(targets.senders),
            [&](const AlertSender* sender) { return m_facts[i].senders.contains(sender); });
        Evidence evidence = None;
        for (const Program& program : m_facts[i].programs)
            evidence = std::max(evidence, weighEvidence(program, m_classes[i].job, condition, isRecorded));
        if (evidence == None || targets.senders.empty())
            continue;
        best = std::max(best, evidence);
        targets.isLikely = evidence >= Presumed || condition.selectsTargets();
        candidates.emplace_back(std::move(targets), evidence);
    }
    std::vector<RuleTargets> out;
    for (auto& [targets, evidence] : candidates)
        if (evidence == best || evidence == Possible || best < Presumed)
            out.push_back(std::move(targets));
    return out;
}

std::set<std::string> MonitoredTargets::listJobsWithoutExporter() const
{
    std::set<std::string> out;
    for (std::size_t i = 0; i < m_classes.size(); ++i)
        for (const Program& program : m_facts[i].programs)
            if (program.exporter == nullptr && !program.isApplication && !program.isDiscovered)
                out.insert(m_classes[i].job);
    return out;
}

} // namespace halab::exports
