#include "gui/inspector/expression/series_names.h"

#include "gui/session/lab_access.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

namespace halab::app {

namespace {

QByteArray matchParameters(const QStringList& metrics)
{
    constexpr qsizetype metricsAsked = 10;
    QByteArray out;
    for (const auto& metric : metrics.mid(0, metricsAsked))
        out += "&match[]=" + QUrl::toPercentEncoding(QStringLiteral("{__name__=\"%1\"}").arg(metric));
    if (!out.isEmpty())
        out[0] = '?';
    return out;
}

} // namespace

SeriesNames::SeriesNames(LabAccess& controller, QObject* parent)
    : QObject(parent)
    , m_controller(controller)
{
}

void SeriesNames::clear()
{
    m_lists.clear();
    m_help.clear();
    ++m_generation;
}

QStringList SeriesNames::metrics(const QString& node) const
{
    return m_lists.value(node + u'\n' + QStringLiteral("/api/v1/label/__name__/values")).names;
}

KnownNames SeriesNames::of(const QString& node, const CompletionContext& context)
{
    using Place = CompletionContext::Place;
    KnownNames known;
    if (node.isEmpty())
        return known;
    if (context.place == Place::Operand) {
        known.metrics = list(node, "/api/v1/label/__name__/values");
        askForHelp(node);
        known.metricHelp = m_help.value(node);
    } else if (context.place == Place::LabelName) {
        known.labels = list(node, "/api/v1/labels" + matchParameters(context.metrics));
        if (!context.inMatchers || !context.metrics.isEmpty())
            known.labels.removeAll(QStringLiteral("__name__"));
    } else if (context.place == Place::LabelValue) {
        known.values = list(node, "/api/v1/label/" + QUrl::toPercentEncoding(context.label) + "/values" + matchParameters(context.metrics));
    }
    return known;
}

const QStringList& SeriesNames::list(const QString& node, const QByteArray& target)
{
    if (m_lists.size() >= listsMax)
        clear();
    const auto key = node + u'\n' + QString::fromLatin1(target);
    auto& kept = m_lists[key];
    if (kept.underWay || (kept.known && !kept.age.hasExpired(freshMs)))
        return kept.names;
    kept.underWay = true;
    m_controller.request(node, "GET", target, {}, this, [this, node, key, generation = m_generation](const LabAccess::Answer& answer) {
        if (generation != m_generation)
            return;
        auto& asked = m_lists[key];
        asked.underWay = false;
        asked.known = true; // also a failure is, so that it is not asked for at each key
        asked.age.start();
        if (answer.status != 200)
            return;
        QStringList names;
        const auto data = QJsonDocument::fromJson(answer.body).object().value(QStringLiteral("data")).toArray();
        for (const auto& name : data) {
            if (names.size() >= namesMax)
                break;
            names << name.toString();
        }
        if (names == asked.names)
            return;
        asked.names = names;
        Q_EMIT arrived(node);
    });
    return kept.names;
}

void SeriesNames::askForHelp(const QString& node)
{
    if (m_help.contains(node))
        return;
    m_help.insert(node, {});
    m_controller.request(node, "GET", "/api/v1/metadata?limit_per_metric=1", {}, this,
        [this, node, generation = m_generation](const LabAccess::Answer& answer) {
            if (generation != m_generation || answer.status != 200)
                return;
            const auto data = QJsonDocument::fromJson(answer.body).object().value(QStringLiteral("data")).toObject();
            auto& help = m_help[node];
            for (auto it = data.begin(); it != data.end() && help.size() < namesMax; ++it) {
                const auto first = it.value().toArray().at(0).toObject();
                const auto type = first.value(QStringLiteral("type")).toString(), text = first.value(QStringLiteral("help")).toString();
                help.insert(it.key(), type.isEmpty() || type == u"unknown" ? text : tr("%1: %2").arg(type, text));
            }
            if (!help.isEmpty())
                Q_EMIT arrived(node);
        });
}

} // namespace halab::app
