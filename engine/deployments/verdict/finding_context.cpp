#include "verdict/finding_context.h"

#include "export/plan.h"
#include "host/vocabulary.h"
#include "lint/server_facts.h"
#include "settings/yaml_values.h"
#include "tracking/event_fields.h"

#include <algorithm>

namespace halab::verdict {

namespace {

const yaml::Node* findMapAt(const yaml::Node& node, const SourceLocation& location)
{
    if (node.kind == yaml::Node::Kind::Map && node.line == location.line && node.column == location.column)
        return &node;
    const yaml::Node* out = nullptr;
    for (std::size_t i = 0; i < node.items.size() && out == nullptr; ++i)
        out = findMapAt(node.items[i], location);
    for (std::size_t i = 0; i < node.members.size() && out == nullptr; ++i)
        out = findMapAt(node.members[i].value, location);
    return out;
}

} // namespace

const yaml::Node* mapAt(const deploy::DeployedServer& server, const SourceLocation& location)
{
    std::vector<const deploy::SourceDocument*> documents;
    documents.reserve(server.files.size());
    for (const deploy::ServerFile& file : server.files)
        documents.push_back(&file.document);
    for (std::size_t i = 0; server.prometheus && i < server.prometheus->ruleResources.size(); ++i)
        documents.push_back(&server.prometheus->ruleResources[i]);
    for (const deploy::SourceDocument* document : documents)
        if (document->root && document->location.file == location.file)
            if (const auto* found = findMapAt(*document->root, location))
                return found;
    return nullptr;
}

const deploy::ScrapeJob* findScrapeJob(const deploy::DeployedServer& server, const std::string& name)
{
    for (std::size_t i = 0; server.prometheus && i < server.prometheus->jobs.size(); ++i)
        if (server.prometheus->jobs[i].name.value == name)
            return &server.prometheus->jobs[i];
    return nullptr;
}

const yaml::Node* valueAt(const deploy::DeployedServer& server, const SourceLocation& map, std::string_view key)
{
    return yaml::memberOf(mapAt(server, map), key);
}

FindingContext::FindingContext(const DrillInput& drillInput, const std::vector<lint::CheckFinding>& findingsOfCheck,
    const drill::Scenario& drillScenario, const drill::DrillFinding& drillFinding, const TraceQuery& runTrace)
    : input(drillInput)
    , checkFindings(findingsOfCheck)
    , scenario(drillScenario)
    , finding(drillFinding)
    , trace(runTrace)
    , view(input.source)
    , windowStart(finding.run.failures.empty() ? Duration{} : finding.run.failureStart + std::chrono::seconds{1})
    , windowEnd(std::max(windowStart, finding.run.failureEnd - std::chrono::seconds{1}))
{
    if (finding.promise != drill::DrillPromise::Truthful)
        return;
    windowEnd =
        std::max(windowStart, finding.isAfterRecovery ? finding.violationAt : std::min(windowEnd, finding.violationAt));
    windowStart += (windowEnd - windowStart) / 2; // By then the alerts that were sent early on have expired.
}

NodeNameList FindingContext::nodes(deploy::ServerKind kind) const
{
    const auto nodeKind =
        kind == deploy::ServerKind::Prometheus ? lab::NodeKind::Prometheus : lab::NodeKind::Alertmanager;
    NodeNameList out;
    for (const lab::NodeSpec& node : input.cluster.nodes)
        if (node.kind == nodeKind && node.start && !lint::isAgent(server(node.name)))
            out.push_back(node.name);
    return out;
}

NodeNameList FindingContext::survivors(deploy::ServerKind kind) const
{
    NodeNameList out = nodes(kind);
    std::erase_if(out, [&](const std::string& node) { return trace.isUnavailable(node, windowEnd); });
    return out;
}

const deploy::DeployedServer& FindingContext::server(const std::string& node) const
{
    static const deploy::DeployedServer emptyServer;
    const auto name = input.serverNameByNode.find(node);
    const deploy::DeployedServer* out =
        name == input.serverNameByNode.end() ? nullptr : view.deployment().server(name->second);
    return out == nullptr ? emptyServer : *out;
}

const drill::DrillTestAlert* FindingContext::testAlert() const
{
    return finding.alertIndex ? &scenario.alerts.at(*finding.alertIndex) : nullptr;
}

TraceEventPointers FindingContext::receiverEvents(std::string_view kind, Duration since) const
{
    TraceEventPointers out = trace.eventsOfKind(kind, since);
    if (!finding.receiver.empty())
        std::erase_if(out, [&](const Event* event) { return field::receiver(*event) != finding.receiver; });
    return out;
}

const deploy::AlertRule* FindingContext::rule(const std::string& node, const std::string& name) const
{
    const auto& setup = server(node).prometheus;
    const auto* test = testAlert();
    const deploy::AlertRule* out = nullptr;
    for (std::size_t i = 0; setup && i < setup->alerts.size(); ++i) { // Several rules can have the same name.
        const deploy::AlertRule& candidate = setup->alerts[i];
        const auto matchesTestAlert = [&](const auto& label) { return test->labels.get(label.first) == label.second; };
        if (candidate.name.value == name &&
            (out == nullptr || (test != nullptr && std::ranges::all_of(candidate.labels, matchesTestAlert))))
            out = &candidate;
    }
    return out;
}

const deploy::DeployedIntegration* FindingContext::integration(const Event& event) const
{
    return integration(event.node, field::receiver(event), field::integration(event));
}

const deploy::DeployedIntegration* FindingContext::integration(
    const std::string& node, const std::string& receiverName, const std::string& label) const
{
    const auto& setup = server(node).alertmanager;
    const deploy::DeployedReceiver* receiver = setup ? setup->receiver(receiverName) : nullptr;
    std::map<std::string, int> counts;
    for (std::size_t i = 0; receiver != nullptr && i < receiver->integrations.size(); ++i) {
        const deploy::DeployedIntegration& candidate = receiver->integrations[i];
        if (candidate.type + "[" + std::to_string(counts[candidate.type]++) + "]" == label)
            return &candidate;
    }
    return nullptr;
}

std::map<std::string, std::string> FindingContext::receivedLabels(const std::string& node) const
{
    const auto received = trace.eventsOfKind(kind::alertReceived);
    const auto first = std::ranges::find(received, node, &Event::node);
    const auto labels = first != received.end() ? TraceQuery::parseLabels(field::labels(**first)) : model::Labels();
    return {labels.begin(), labels.end()};
}

std::vector<const deploy::DeployedRoute*> FindingContext::matchingRoutes(const std::string& node) const
{
    const auto& setup = server(node).alertmanager;
    const auto labels = receivedLabels(node);
    return setup && !labels.empty() ? setup->matchingRoutes(labels) : std::vector<const deploy::DeployedRoute*>();
}

SourceLocation FindingContext::locationOfKey(
    const std::string& node, std::initializer_list<std::string_view> path) const
{
    const deploy::ServerFile* file = exports::mainConfigFile(server(node));
    if (file == nullptr)
        return server(node).location;
    const yaml::Node* value = file->document.root.get();
    for (const std::string_view key : path)
        value = yaml::memberOf(value, key);
    return value == nullptr ? SourceLocation{.file = file->document.location.file}
                            : deploy::locationOf(*value, file->document.location.file);
}

std::optional<AlertIntervals> findAlertIntervals(
    const FindingContext& context, const std::string& node, const drill::DrillTestAlert& alert)
{
    const deploy::AlertRule* rule = context.rule(node, alert.name);
    if (rule == nullptr)
        return std::nullopt;
    const deploy::PrometheusSetup& setup = *context.server(node).prometheus;
    const deploy::ScrapeJob* job = findScrapeJob(context.server(node), alert.job);
    return AlertIntervals{
        .scrape = job != nullptr ? job->interval.value_or(setup.scrapeInterval) : setup.scrapeInterval,
        .evaluation = rule->groupInterval.value_or(setup.evaluationInterval)};
}

} // namespace halab::verdict
