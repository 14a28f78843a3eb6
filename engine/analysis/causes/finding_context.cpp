#include "analysis/causes/finding_context.h"

#include "deploy/yaml_values.h"
#include "export/plan.h"
#include "host/vocabulary.h"

#include <algorithm>

namespace halab::deploy {

namespace {

const yaml::Node* mapIn(const yaml::Node& node, const Place& place)
{
    if (node.kind == yaml::Node::Kind::Map && node.line == place.line && node.column == place.column)
        return &node;
    const yaml::Node* out = nullptr;
    for (std::size_t i = 0; i < node.items.size() && out == nullptr; ++i)
        out = mapIn(node.items[i], place);
    for (std::size_t i = 0; i < node.members.size() && out == nullptr; ++i)
        out = mapIn(node.members[i].value, place);
    return out;
}

} // namespace

const yaml::Node* mapAt(const Server& server, const Place& place)
{
    std::vector<const Document*> documents;
    documents.reserve(server.files.size());
    for (const File& file : server.files)
        documents.push_back(&file.document);
    for (std::size_t i = 0; server.prometheus && i < server.prometheus->ruleResources.size(); ++i)
        documents.push_back(&server.prometheus->ruleResources[i]);
    for (const Document* document : documents)
        if (document->root && document->place.file == place.file)
            if (const auto* found = mapIn(*document->root, place))
                return found;
    return nullptr;
}

const ScrapeJob* jobOf(const Server& server, const std::string& name)
{
    for (std::size_t i = 0; server.prometheus && i < server.prometheus->jobs.size(); ++i)
        if (server.prometheus->jobs[i].name.value == name)
            return &server.prometheus->jobs[i];
    return nullptr;
}

const yaml::Node* valueAt(const Server& server, const Place& map, std::string_view key)
{
    return memberOf(mapAt(server, map), key);
}

FindingContext::FindingContext(const Subject& drilled, const std::vector<lint::Finding>& checkFindings,
    const lab::drill::Scenario& drillScenario, const lab::drill::Finding& drillFinding, const Witness& runTrace)
    : subject(drilled)
    , linted(checkFindings)
    , scenario(drillScenario)
    , finding(drillFinding)
    , trace(runTrace)
    , view(subject.reading)
    , from(finding.run.failures.empty() ? Duration{} : finding.run.at + std::chrono::seconds{1})
    , to(std::max(from, finding.run.until - std::chrono::seconds{1}))
{
    if (finding.promise != lab::drill::Promise::Truthful)
        return;
    to = std::max(from, finding.isAfterwards ? finding.harmAt : std::min(to, finding.harmAt));
    from += (to - from) / 2; // By then the alerts that were sent early on have expired.
}

NodeNames FindingContext::nodes(Kind kind) const
{
    const auto wanted = kind == Kind::Prometheus ? lab::NodeKind::Prometheus : lab::NodeKind::Alertmanager;
    NodeNames out;
    for (const lab::NodeSpec& node : subject.cluster.nodes)
        if (node.kind == wanted && node.start)
            out.push_back(node.name);
    return out;
}

NodeNames FindingContext::left(Kind kind) const
{
    NodeNames out = nodes(kind);
    std::erase_if(out, [&](const std::string& node) { return trace.isAway(node, to); });
    return out;
}

const Server& FindingContext::server(const std::string& node) const
{
    static const Server none;
    const auto name = subject.servers.find(node);
    const Server* out = name == subject.servers.end() ? nullptr : view.deployment().server(name->second);
    return out == nullptr ? none : *out;
}

const lab::drill::TestAlert* FindingContext::testAlert() const
{
    return finding.alert ? &scenario.alerts.at(*finding.alert) : nullptr;
}

SeenEvents FindingContext::forReceiver(std::string_view kind, Duration since) const
{
    SeenEvents out = trace.all(kind, since);
    if (!finding.receiver.empty())
        std::erase_if(out, [&](const Event* one) { return one->fieldText("receiver") != finding.receiver; });
    return out;
}

const AlertRule* FindingContext::rule(const std::string& node, const std::string& name) const
{
    const auto& setup = server(node).prometheus;
    const auto* test = testAlert();
    const AlertRule* out = nullptr;
    for (std::size_t i = 0; setup && i < setup->alerts.size(); ++i) { // Several rules can have the same name.
        const AlertRule& one = setup->alerts[i];
        const auto fits = [&](const auto& label) { return test->labels.get(label.first) == label.second; };
        if (one.name.value == name && (out == nullptr || (test != nullptr && std::ranges::all_of(one.labels, fits))))
            out = &one;
    }
    return out;
}

/// Events name an integration by type and index, such as "webhook[1]".
const Integration* FindingContext::integration(const Event& event) const
{
    const auto& setup = server(event.node).alertmanager;
    const Receiver* receiver = setup ? setup->receiver(event.fieldText("receiver")) : nullptr;
    std::map<std::string, int> counts;
    for (std::size_t i = 0; receiver != nullptr && i < receiver->integrations.size(); ++i) {
        const Integration& one = receiver->integrations[i];
        if (one.type + "[" + std::to_string(counts[one.type]++) + "]" == event.fieldText("integration"))
            return &one;
    }
    return nullptr;
}

std::vector<const Route*> FindingContext::routes(const std::string& node) const
{
    for (const Event* one : trace.all(kind::alertReceived))
        if (const auto& setup = server(node).alertmanager; setup && one->node == node) {
            std::map<std::string, std::string> labels;
            for (const auto& [name, value] : Witness::labelsIn(one->fieldText("labels")))
                labels.emplace(name, value);
            return setup->routesOf(labels);
        }
    return {};
}

Place FindingContext::placeOfKey(const std::string& node, std::initializer_list<std::string_view> path) const
{
    const File* file = mainFile(server(node));
    if (file == nullptr)
        return server(node).place;
    const yaml::Node* value = file->document.root.get();
    for (const std::string_view key : path)
        value = memberOf(value, key);
    return value == nullptr ? Place{.file = file->document.place.file} : placeOf(*value, file->document.place.file);
}

} // namespace halab::deploy
