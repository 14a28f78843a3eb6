#include "gui/operate/cluster/alert_texts.h"

#include "base/i18n.h"
#include "base/json.h"
#include "deploy/sources/source.h"
#include "gui/kit/widgets/text/display_text.h"
#include "model/labels.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace halab::app {

namespace {

constexpr std::size_t payloadAlertsMax = 50;
constexpr std::size_t payloadBytesMax = std::size_t{4} << 20;

AlertLabels labelsFromJson(const json::Value& alert)
{
    AlertLabels out;
    if (const auto* members = alert["labels"].object())
        for (const auto& [name, value] : *members)
            out[name] = value.text();
    return out;
}

/// Guesses the target labels that an alert from `expression` would inherit. Uses the first target of the job named by
/// job="…" in the expression, or else the node's first target. Returns no labels if the expression uses sum, count,
/// avg, min, max, absent or vector.
AlertLabels guessTargetLabels(const std::string& node, const std::string& expression, const lab::Snapshot& snapshot)
{
    static const QRegularExpression job(QStringLiteral("job\\s*=\\s*\"([^\"]+)\""));
    static const QRegularExpression aggregation(QStringLiteral("\\b(sum|count|avg|min|max|absent|vector)\\b"));
    const auto text = QString::fromStdString(expression);
    if (text.contains(aggregation))
        return {}; // the alert isn't about a single target
    const auto jobName = job.match(text).captured(1).toStdString();
    const auto response = std::ranges::find_if(snapshot.responses, [&](const lab::ResponseView& candidate) {
        return candidate.node == node && candidate.path == "/api/v1/targets";
    });
    const auto parsed =
        response == snapshot.responses.end() ? json::Value() : json::parse(*response->body).value_or(json::Value());
    const auto& targets = parsed["data"]["activeTargets"];
    AlertLabels first;
    for (std::size_t i = 0; i < targets.size(); ++i) {
        auto labels = labelsFromJson(targets.at(i));
        if (!jobName.empty() && labels["job"] == jobName)
            return labels;
        if (first.empty())
            first = std::move(labels);
    }
    return first;
}

/// Expands references such as "{{ $labels.job }}". Other template syntax is left unchanged.
std::string expandLabelTemplates(const std::string& text, const AlertLabels& labels)
{
    static const QRegularExpression labelReference(QStringLiteral("\\{\\{\\s*\\$labels\\.(\\w+)\\s*\\}\\}"));
    auto out = QString::fromStdString(text);
    for (auto match = labelReference.match(out); match.hasMatch();) {
        const auto value = labels.find(match.captured(1).toStdString());
        const auto replacement = value == labels.end() ? QString() : QString::fromStdString(value->second);
        const auto next = match.capturedStart() + replacement.size();
        out.replace(match.capturedStart(), match.capturedLength(), replacement);
        match = labelReference.match(out, next); // don't expand the inserted value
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
                                : sanitizeLine(name->second);
}

QString labelsTextWithoutName(const AlertLabels& labels)
{
    QStringList rest;
    for (const auto& [name, value] : labels)
        if (name != model::alertNameLabel)
            rest << sanitizeLine(name + "=\"" + value + "\"");
    return rest.join(QStringLiteral(", "));
}

std::vector<AlertLabels> parseAlertPayload(const std::string& payload)
{
    std::vector<AlertLabels> out;
    const auto first = payload.find_first_not_of(" \t\r\n");
    if (first == std::string::npos || payload.size() > payloadBytesMax ||
        (payload[first] != '{' && payload[first] != '['))
        return out;
    const auto parsed = json::parse(payload);
    if (!parsed)
        return out;
    const auto* list = parsed->array() != nullptr ? &*parsed
        : (*parsed)["alerts"].array() != nullptr  ? &(*parsed)["alerts"] // webhook body
                                                  : &(*parsed)["data"]["alerts"]; // Prometheus API
    for (std::size_t i = 0; i < list->size() && out.size() < payloadAlertsMax; ++i)
        if (auto labels = labelsFromJson(list->at(i)); !labels.empty())
            out.push_back(std::move(labels));
    if (list->size() == 0)
        if (auto labels = labelsFromJson(*parsed); !labels.empty()) // a single alert object
            out.push_back(std::move(labels));
    return out;
}

deploy::PrometheusSetup readServerFiles(const std::map<std::string, std::string>& files)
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
    setup.alerts = std::move(rules.alerts);
    return setup;
}

std::optional<AlertLabels> labelsSentBy(const deploy::PrometheusSetup& setup, AlertLabels labels)
{
    for (const auto& [name, value] : setup.externalLabels)
        if (value.known)
            labels.emplace(name, value.value);
    auto sent = model::Labels::from({labels.begin(), labels.end()});
    if (!relabel(sent, setup.alertRelabelling))
        return std::nullopt;
    labels.clear();
    for (const auto& [name, value] : sent)
        labels.emplace(name, value);
    return labels;
}

std::vector<RuleAlert> predictRuleAlerts(
    const std::string& node, const deploy::PrometheusSetup& setup, const lab::Snapshot& snapshot)
{
    std::vector<RuleAlert> out;
    for (const auto& rule : setup.alerts) {
        auto labels = guessTargetLabels(node, rule.expression.value, snapshot);
        const auto inheritedLabels = labels;
        for (const auto& [name, value] : rule.labels)
            labels[name] = expandLabelTemplates(value, inheritedLabels);
        labels[model::alertNameLabel] = rule.name.value;
        const auto file = QString::fromStdString(rule.location.file);
        auto& alert = out.emplace_back();
        alert.name = sanitizeLine(rule.name.value);
        alert.file = sanitizeLine(file.section(u'/', -1));
        alert.labels = std::move(labels);
    }
    return out;
}

} // namespace halab::app
