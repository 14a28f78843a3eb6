#include "gui/operate/cluster/alert_texts.h"

#include "base/json.h"
#include "base/words.h"
#include "deploy/sources/source.h"
#include "gui/kit/widgets/shown_text.h"
#include "model/labels.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

namespace {

constexpr std::size_t alertsMax = 50;
constexpr std::size_t payloadMax = std::size_t{4} << 20;

AlertLabels labelsOf(const json::Value& alert)
{
    AlertLabels out;
    if (const auto* members = alert["labels"].object())
        for (const auto& [name, value] : *members)
            out[name] = value.text();
    return out;
}

/// Returns the labels of the first target of the job that `expression` names, or else of the node's first target.
AlertLabels targetLabels(const std::string& node, const std::string& expression, const lab::Snapshot& snapshot)
{
    static const QRegularExpression job(QStringLiteral("job\\s*=\\s*\"([^\"]+)\""));
    static const QRegularExpression whole(QStringLiteral("\\b(sum|count|avg|min|max|absent|vector)\\b"));
    const auto text = QString::fromStdString(expression);
    if (text.contains(whole))
        return {}; // the alert isn't about a single target
    const auto wanted = job.match(text).captured(1).toStdString();
    const auto answer = std::ranges::find_if(snapshot.answers,
        [&](const lab::AnswerView& one) { return one.node == node && one.path == "/api/v1/targets"; });
    const auto parsed =
        answer == snapshot.answers.end() ? json::Value() : json::parse(*answer->body).value_or(json::Value());
    const auto& targets = parsed["data"]["activeTargets"];
    AlertLabels first;
    for (std::size_t i = 0; i < targets.size(); ++i) {
        auto labels = labelsOf(targets.at(i));
        if (!wanted.empty() && labels["job"] == wanted)
            return labels;
        if (first.empty())
            first = std::move(labels);
    }
    return first;
}

/// Expands references such as "{{ $labels.job }}". Other template syntax is left unchanged.
std::string filledIn(const std::string& text, const AlertLabels& labels)
{
    static const QRegularExpression part(QStringLiteral("\\{\\{\\s*\\$labels\\.(\\w+)\\s*\\}\\}"));
    auto out = QString::fromStdString(text);
    for (auto match = part.match(out); match.hasMatch();) {
        const auto value = labels.find(match.captured(1).toStdString());
        const auto filled = value == labels.end() ? QString() : QString::fromStdString(value->second);
        const auto next = match.capturedStart() + filled.size();
        out.replace(match.capturedStart(), match.capturedLength(), filled);
        match = part.match(out, next); // don't expand the inserted value
    }
    return out.toStdString();
}

} // namespace

QString labelsText(const AlertLabels& labels)
{
    QStringList lines;
    for (const auto& [name, value] : labels) {
        auto line = QString::fromStdString(name) + u'=' + QString::fromStdString(json::quotePlain(value));
        if (name == model::alertNameLabel)
            lines.prepend(line);
        else
            lines.append(line);
    }
    return lines.join(u'\n');
}

QString alertName(const AlertLabels& labels)
{
    const auto name = labels.find(model::alertNameLabel);
    return name == labels.end() ? QCoreApplication::translate("AlertTexts", "an alert without a name")
                                : shownLine(name->second);
}

QString otherLabels(const AlertLabels& labels)
{
    QStringList rest;
    for (const auto& [name, value] : labels)
        if (name != model::alertNameLabel)
            rest << shownLine(name + "=\"" + value + "\"");
    return rest.join(QStringLiteral(", "));
}

std::vector<AlertLabels> alertsIn(const std::string& payload)
{
    std::vector<AlertLabels> out;
    const auto first = payload.find_first_not_of(" \t\r\n");
    if (first == std::string::npos || payload.size() > payloadMax || (payload[first] != '{' && payload[first] != '['))
        return out;
    const auto parsed = json::parse(payload);
    if (!parsed)
        return out;
    const auto* list = parsed->array() != nullptr ? &*parsed
        : (*parsed)["alerts"].array() != nullptr  ? &(*parsed)["alerts"] // webhook body
                                                  : &(*parsed)["data"]["alerts"]; // Prometheus API
    for (std::size_t i = 0; i < list->size() && out.size() < alertsMax; ++i)
        if (auto labels = labelsOf(list->at(i)); !labels.empty())
            out.push_back(std::move(labels));
    if (list->size() == 0)
        if (auto labels = labelsOf(*parsed); !labels.empty()) // a single alert object
            out.push_back(std::move(labels));
    return out;
}

std::vector<RuleAlert> ruleAlertsOf(
    const std::string& node, const std::map<std::string, std::string>& files, const lab::Snapshot& snapshot)
{
    deploy::PrometheusSetup setup, rules;
    for (const auto& [path, text] : files) {
        const auto document = deploy::makeDocument(text, {.file = path, .line = 1, .column = 1});
        if (!document.root)
            continue;
        deploy::addRules(*document.root, path, rules);
        if (document.root->find("scrape_configs") || document.root->find("alerting"))
            setup = deploy::readPrometheusSetup(document);
    }
    std::vector<RuleAlert> out;
    for (const auto& rule : rules.alerts) {
        auto labels = targetLabels(node, rule.expression.value, snapshot);
        const auto ofTarget = labels;
        for (const auto& [name, value] : rule.labels)
            labels[name] = filledIn(value, ofTarget);
        labels[model::alertNameLabel] = rule.name.value;
        for (const auto& [name, value] : setup.externalLabels)
            if (value.known)
                labels.emplace(name, value.value);
        auto sent = model::Labels::from({labels.begin(), labels.end()});
        if (!relabel(sent, setup.alertRelabelling))
            continue; // dropped by alert relabelling
        const auto file = QString::fromStdString(rule.place.file);
        auto& alert = out.emplace_back();
        alert.name = shownLine(rule.name.value);
        alert.file = shownLine(file.section(u'/', -1));
        for (const auto& [name, value] : sent)
            alert.labels.emplace(name, value);
    }
    return out;
}

} // namespace halab::app
