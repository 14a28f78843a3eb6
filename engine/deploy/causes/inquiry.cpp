#include "deploy/causes/inquiry.h"

#include "base/durations.h"
#include "base/edit/text_edit.h"
#include "base/text.h"
#include "base/words.h"
#include "deploy/targets/plan.h"
#include "deploy/yaml_values.h"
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

Inquiry::Inquiry(const Subject& subject, const std::vector<lint::Finding>& linted, const lab::drill::Scenario& scenario,
    const lab::drill::Finding& finding, const Witness& seen)
    : m_subject(subject)
    , m_linted(linted)
    , m_scenario(scenario)
    , m_finding(finding)
    , m_seen(seen)
    , m_view(subject.reading)
    , m_from(finding.run.failures.empty() ? Duration{} : finding.run.at + std::chrono::seconds{1})
    , m_to(std::max(m_from, finding.run.until - std::chrono::seconds{1}))
{
    if (finding.promise != lab::drill::Promise::Truthful)
        return;
    m_to = std::max(m_from, finding.isAfterwards ? finding.harmAt : std::min(m_to, finding.harmAt));
    m_from += (m_to - m_from) / 2; // what still came at first has run out
}

Cause Inquiry::cause() const
{
    using enum lab::drill::Promise;
    Found out;
    if (m_finding.promise == Noticed)
        out = m_finding.alerts.empty() ? nothingFires() : onTheWay();
    else if (m_finding.promise == Once)
        out = sentAgain();
    else if (m_finding.promise != Silenced)
        out = onTheWay();
    else if (out = dataLost(Kind::Alertmanager); !out)
        out = notShared(m_finding.sender);
    if (!out && m_finding.promise == Noticed)
        out = firesTooLate();
    if (!out)
        return unknown();
    if (m_finding.promise == Noticed && m_seen.lastHeartbeat() > (m_from + m_to) / 2)
        out->why += " " + Words::tr("The heartbeat goes on meanwhile, so it hides the failure.");
    return *out;
}

/// The last step of the alert's way that the trace has.
Cause Inquiry::unknown() const
{
    const auto decisions = forReceiver(kind::decision);
    const auto isLater = [&](const Event* one) { return Witness::timeOf(*one) >= m_finding.harmAt; };
    const auto next = std::ranges::find_if(decisions, isLater);
    std::string seen;
    if (!decisions.empty()) {
        const Event& one = next == decisions.end() ? *decisions.back() : **next;
        seen = filled(Words::tr("%1 decided: %2"), {one.node, one.text});
    } else if (!m_seen.all(kind::alertReceived).empty()) {
        seen = Words::tr("An Alertmanager received the alert, and decided nothing about it.");
    } else {
        seen = m_seen.all(kind::alertFiring).empty() ? Words::tr("No Prometheus fired the alert.")
                                                     : Words::tr("The alert fired, and no Alertmanager received it.");
    }
    return {.keyword = "unknown", .why = Words::tr("The cause is not known.") + " " + seen};
}

Inquiry::Nodes Inquiry::nodes(Kind kind) const
{
    const auto wanted = kind == Kind::Prometheus ? lab::NodeKind::Prometheus : lab::NodeKind::Alertmanager;
    Nodes out;
    for (const lab::NodeSpec& node : m_subject.cluster.nodes)
        if (node.kind == wanted && node.start)
            out.push_back(node.name);
    return out;
}

Inquiry::Nodes Inquiry::left(Kind kind) const
{
    Nodes out = nodes(kind);
    std::erase_if(out, [&](const std::string& node) { return m_seen.isAway(node, m_to); });
    return out;
}

const Server& Inquiry::server(const std::string& node) const
{
    static const Server none;
    const auto name = m_subject.servers.find(node);
    const Server* out = name == m_subject.servers.end() ? nullptr : m_view.deployment().server(name->second);
    return out == nullptr ? none : *out;
}

const lab::drill::TestAlert* Inquiry::testAlert() const
{
    return m_finding.alert ? &m_scenario.alerts.at(*m_finding.alert) : nullptr;
}

SeenEvents Inquiry::forReceiver(std::string_view kind, Duration from) const
{
    SeenEvents out = m_seen.all(kind, from);
    if (!m_finding.receiver.empty())
        std::erase_if(out, [&](const Event* one) { return one->fieldText("receiver") != m_finding.receiver; });
    return out;
}

const AlertRule* Inquiry::rule(const std::string& node, const std::string& name) const
{
    const auto& setup = server(node).prometheus;
    const auto* test = testAlert();
    const AlertRule* out = nullptr;
    for (std::size_t i = 0; setup && i < setup->alerts.size(); ++i) { // several may have the name
        const AlertRule& one = setup->alerts[i];
        const auto fits = [&](const auto& label) { return test->labels.get(label.first) == label.second; };
        if (one.name.value == name && (out == nullptr || (test != nullptr && std::ranges::all_of(one.labels, fits))))
            out = &one;
    }
    return out;
}

/// An event calls it "webhook[1]".
const Integration* Inquiry::integration(const Event& event) const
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

std::vector<const Route*> Inquiry::routes(const std::string& node) const
{
    for (const Event* one : m_seen.all(kind::alertReceived))
        if (const auto& setup = server(node).alertmanager; setup && one->node == node) {
            std::map<std::string, std::string> labels;
            for (const auto& [name, value] : Witness::labelsIn(one->fieldText("labels")))
                labels.emplace(name, value);
            return setup->routesOf(labels);
        }
    return {};
}

Place Inquiry::placeOfKey(const std::string& node, std::initializer_list<std::string_view> path) const
{
    const File* file = mainFile(server(node));
    if (file == nullptr)
        return server(node).place;
    const yaml::Node* value = file->document.root.get();
    for (const std::string_view key : path)
        value = memberOf(value, key);
    return value == nullptr ? Place{.file = file->document.place.file} : placeOf(*value, file->document.place.file);
}

void Inquiry::show(Cause& cause, const Place& place) const
{
    constexpr std::size_t placesMax = 4, lineBytesMax = 300;
    const auto isIt = [&](const ShownPlace& one) {
        return one.place.file == place.file && one.place.line == place.line;
    };
    if (place.file.empty() || cause.places.size() >= placesMax || std::ranges::any_of(cause.places, isIt))
        return;
    const auto line = trimmed(m_view.files().lineAt(place));
    cause.places.push_back({.place = place, .line = line.size() > lineBytesMax ? "" : std::string(line)});
}

void Inquiry::mend(Cause& cause, std::optional<edit::TextEdit> edit)
{
    if (edit && !cause.repair)
        cause.repair = Repair{};
    if (edit)
        cause.repair->edits.push_back(std::move(*edit));
}

/// Where it is written as a flag, or as a key of lab.yaml.
void Inquiry::setFlag(Cause& cause, Kind kind, std::string_view flag, const std::string& value) const
{
    for (const std::string& node : nodes(kind))
        if (const Text* given = server(node).flag(flag)) {
            show(cause, given->place);
            for (const std::string& name : {std::string(flag) + "=", std::string(flag) + ": "})
                mend(cause, m_view.files().replace(given->place, name + given->value, name + value));
        }
}

const lint::Finding* Inquiry::addLinted(Cause& cause, std::initializer_list<std::string_view> rules) const
{
    for (const std::string_view id : rules) {
        const auto first = std::ranges::find(m_linted, id, &lint::Finding::rule);
        if (first == m_linted.end())
            continue;
        cause.helps = first->fix;
        for (const lint::Finding& one : m_linted)
            if (one.rule == id) {
                show(cause, one.place);
                mend(cause, one.repair);
            }
        return &*first;
    }
    return nullptr;
}

} // namespace halab::deploy
