#include "gui/inspector/query/query_answer.h"

#include "gui/inspector/expression/completions.h"
#include "model/labels.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLocale>
#include <QSet>
#include <QUrl>

#include <algorithm>
#include <cmath>
#include <limits>

namespace halab::app {

namespace query_answer_detail {

double readValue(const QString& text)
{
    if (text == u"NaN")
        return std::numeric_limits<double>::quiet_NaN();
    if (text == u"+Inf" || text == u"-Inf")
        return text[0] == u'+' ? std::numeric_limits<double>::infinity() : -std::numeric_limits<double>::infinity();
    return text.toDouble();
}

void readPoint(AnswerSeries& series, const QJsonArray& pair, bool withText)
{
    const QString text = pair.at(1).toString();
    series.points.append(QPointF(pair.at(0).toDouble(), readValue(text)));
    if (withText)
        series.values.append(text);
}

AnswerSeries readSeries(const QJsonObject& one, bool withText)
{
    AnswerSeries series;
    const auto metric = one.value(QStringLiteral("metric")).toObject();
    for (auto it = metric.begin(); it != metric.end(); ++it) {
        if (it.key() == u"__name__")
            series.name = it.value().toString();
        else
            series.labels.append({it.key(), it.value().toString()});
    }
    series.text = seriesText(series.name, series.labels);
    if (const auto value = one.value(QStringLiteral("value")); value.isArray())
        readPoint(series, value.toArray(), withText);
    const auto values = one.value(QStringLiteral("values")).toArray();
    series.points.reserve(values.size());
    for (const auto& pair : values)
        readPoint(series, pair.toArray(), withText);
    return series;
}

void readStatistics(QueryAnswer& out, const QJsonObject& stats)
{
    const auto number = [](const QJsonValue& value) { return value.isDouble() ? std::optional(value.toDouble()) : std::nullopt; };
    out.evaluationSeconds = number(stats.value(QStringLiteral("timings")).toObject().value(QStringLiteral("evalTotalTime")));
    const auto samples = stats.value(QStringLiteral("samples")).toObject();
    out.samplesTouched = number(samples.value(QStringLiteral("totalQueryableSamples")));
    out.samplesPeak = number(samples.value(QStringLiteral("peakSamples")));
}

void readData(QueryAnswer& out, const QJsonObject& data)
{
    const auto type = data.value(QStringLiteral("resultType")).toString();
    const auto result = data.value(QStringLiteral("result")).toArray();
    out.type = type == u"scalar" ? QueryAnswer::Type::Scalar : type == u"string" ? QueryAnswer::Type::String
        : type == u"matrix"                                                      ? QueryAnswer::Type::Matrix
                                                                                 : QueryAnswer::Type::Vector;
    const bool withText = !out.question.isRange;
    if (out.type == QueryAnswer::Type::Scalar || out.type == QueryAnswer::Type::String) {
        AnswerSeries single;
        single.text = type;
        readPoint(single, result, withText);
        out.series.append(single);
    } else {
        out.series.reserve(result.size());
        for (const auto& one : result)
            out.series.append(readSeries(one.toObject(), withText));
    }
    QSet<QString> names;
    for (const auto& series : out.series) {
        out.points += series.points.size();
        if (!series.name.isEmpty())
            names.insert(QStringLiteral("__name__"));
        for (const auto& label : series.labels)
            names.insert(label.first);
    }
    out.labelNames = QStringList(names.begin(), names.end());
    out.labelNames.sort();
    readStatistics(out, data.value(QStringLiteral("stats")).toObject());
}

} // namespace query_answer_detail

QByteArray QueryQuestion::target() const { return isRange ? "/api/v1/query_range" : "/api/v1/query"; }

QByteArray QueryQuestion::form() const
{
    const auto number = [](double seconds) { return QByteArray::number(seconds, 'f', 3); };
    QByteArray out = "query=" + QUrl::toPercentEncoding(expression) + "&stats=all";
    if (isRange)
        out += "&start=" + number(start) + "&end=" + number(end) + "&step=" + number(step);
    else
        out += "&time=" + number(time);
    return out;
}

QString AnswerSeries::label(const QString& wanted) const
{
    if (wanted == u"__name__")
        return name;
    for (const auto& [label, value] : labels)
        if (label == wanted)
            return value;
    return {};
}

QString seriesText(const QString& name, const QList<std::pair<QString, QString>>& labels)
{
    const auto quoted = [](const QString& text) -> QString { return u'"' + escapePromQlString(text) + u'"'; };
    // A name with any characters stands in quotes, that of the metric in the braces.
    const bool isPlain = name.isEmpty() || model::isValidMetricName(name.toStdString());
    QStringList inner;
    if (!isPlain)
        inner << quoted(name);
    for (const auto& [label, value] : labels)
        inner << (model::isValidLabelName(label.toStdString()) ? label : quoted(label)) + u'=' + quoted(value);
    if (inner.isEmpty() && !name.isEmpty())
        return name;
    return (isPlain ? name : QString()) + u'{' + inner.join(QStringLiteral(", ")) + u'}';
}

QString valueText(double value)
{
    if (std::isnan(value))
        return QStringLiteral("NaN");
    if (std::isinf(value))
        return value > 0 ? QStringLiteral("+Inf") : QStringLiteral("-Inf");
    const double size = std::abs(value);
    const bool exponent = size != 0 && (size < 1e-6 || size >= 1e21);
    return QString::number(value, exponent ? 'e' : 'f', QLocale::FloatingPointShortest);
}

QString roundedText(double value) { return std::isfinite(value) ? QString::number(value, 'g', 6) : valueText(value); }

QueryAnswerPtr readAnswer(const QueryQuestion& question, int status, const QByteArray& body, double seconds)
{
    auto out = std::make_shared<QueryAnswer>();
    out->question = question;
    out->seconds = seconds;
    if (status == 0) {
        out->errorType = QStringLiteral("unreachable");
        out->error = QString::fromUtf8(body);
        return out;
    }
    const auto json = QJsonDocument::fromJson(body).object();
    for (const auto& warning : json.value(QStringLiteral("warnings")).toArray())
        out->warnings << warning.toString();
    if (status == 200 && json.value(QStringLiteral("status")) == QStringLiteral("success")) {
        query_answer_detail::readData(*out, json.value(QStringLiteral("data")).toObject());
        return out;
    }
    constexpr qsizetype textMax = 2000;
    out->errorType = json.value(QStringLiteral("errorType")).toString(QStringLiteral("http"));
    out->error = json.value(QStringLiteral("error")).toString().left(textMax);
    if (out->error.isEmpty())
        out->error = QStringLiteral("HTTP %1 %2").arg(status).arg(QString::fromUtf8(body).left(textMax)).trimmed();
    return out;
}

QueryAnswerPtr refusedAnswer(const QueryQuestion& question, const Error& why)
{
    auto out = std::make_shared<QueryAnswer>();
    out->question = question;
    out->errorType = QStringLiteral("time");
    out->error = QString::fromStdString(why.message);
    return out;
}

} // namespace halab::app
