#include "gui/operate/cluster/alert_texts.h"

#include "base/i18n.h"
#include "base/json.h"
#include "deploy/sources/source.h"
#include "gui/kit/widgets/text/display_text.h"
#include "model/labels.h"

#include <QCoreApplication>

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
    for (const auto& [path, text] : files)
        if (const auto document = deploy::makeDocument(text, {.file = path, .line = 1, .column = 1});
            document.root && (document.root->find("scrape_configs") || document.root->find("alerting")))
            return deploy::readPrometheusSetup(document);
    return {};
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

} // namespace halab::app
