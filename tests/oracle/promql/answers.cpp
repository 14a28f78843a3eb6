#include "oracle/promql/answers.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <cmath>
#include <map>

namespace halab::test {

namespace {

/// So many that each of twenty equal series was seen among three that topk took.
constexpr int answers_tries = 200;

/// What does not change with the order of series: an error's text without what stands in braces.
QByteArray answers_errorFrame(const Answer& answer)
{
    QString text = QJsonDocument::fromJson(QByteArray::fromStdString(answer.body))["error"].toString();
    static const QRegularExpression labels(QStringLiteral("[A-Za-z_:]*\\{.*\\}"));
    return text.replace(labels, QStringLiteral("{}")).toUtf8();
}

/// A result as series and moment -> value; false where it holds none, or an entry twice.
using AnswerPoints = std::map<std::pair<QByteArray, double>, QString>;
bool answers_points(const Answer& answer, AnswerPoints& out)
{
    const auto data = QJsonDocument::fromJson(QByteArray::fromStdString(answer.body))["data"];
    for (const auto entry : data["result"].toArray()) {
        const auto metric = QJsonDocument(entry.toObject()["metric"].toObject()).toJson(QJsonDocument::Compact);
        auto points = entry.toObject()["values"].toArray();
        if (points.isEmpty())
            points.append(entry.toObject()["value"]);
        for (const auto point : points)
            if (!out.emplace(std::pair(metric, point[0].toDouble()), point[1].toString()).second)
                return false;
    }
    return true;
}

std::vector<QByteArray> answers_sortedEntries(const Answer& answer)
{
    std::vector<QByteArray> out;
    const auto document = QJsonDocument::fromJson(QByteArray::fromStdString(answer.body));
    for (const auto entry : document["data"]["result"].toArray())
        out.push_back(QJsonDocument(entry.toObject()).toJson(QJsonDocument::Compact));
    std::sort(out.begin(), out.end());
    return out;
}

bool answers_near(const QString& value, const std::vector<QString>& seen)
{
    double low = INFINITY, high = -INFINITY;
    for (const QString& one : seen) {
        if (one == value)
            return true;
        low = std::min(low, one.toDouble());
        high = std::max(high, one.toDouble());
    }
    // As far again as the original's own answers lie apart, on both sides, or the last digits.
    const double v = value.toDouble(),
                 room = std::max(4 * (high - low), 1e-12 * std::max(std::abs(low), std::abs(high)));
    return std::isfinite(v) && v >= low - room && v <= high + room;
}

/// Whether every value of ours lies where the original's values for that series and moment were seen.
bool answers_within(const std::vector<Answer>& real, const Answer& ours)
{
    AnswerPoints mine;
    std::map<std::pair<QByteArray, double>, std::vector<QString>> theirs;
    if (!answers_points(ours, mine))
        return false;
    std::size_t least = SIZE_MAX, most = 0;
    for (const Answer& one : real) {
        AnswerPoints points;
        if (!answers_points(one, points))
            return false;
        least = std::min(least, points.size());
        most = std::max(most, points.size());
        for (const auto& [key, value] : points)
            theirs[key].push_back(value);
    }
    if (mine.size() < least || mine.size() > most)
        return false;
    return std::all_of(mine.begin(), mine.end(), [&](const auto& point) {
        const auto found = theirs.find(point.first);
        return found != theirs.end() && answers_near(point.second, found->second);
    });
}

/// An answer whose warnings and infos are in order: the original's come as a map gives them, and of more than ten it shows
/// any ten.
QJsonObject answers_settled(const Answer& answer)
{
    auto object = QJsonDocument::fromJson(QByteArray::fromStdString(answer.body)).object();
    for (const auto* field : {"warnings", "infos"}) {
        QStringList texts;
        for (const auto text : object[field].toArray())
            texts << text.toString();
        texts.sort();
        const bool areSome = !texts.filter("annotations omitted").isEmpty();
        object[field] = areSome ? QStringLiteral("some") : texts.join('\n');
    }
    return object;
}

} // namespace

std::string Question::form() const
{
    std::string out = "query=" + percentEncoded(expression);
    if (isRange)
        return out + "&start=" + percentEncoded(start) + "&end=" + percentEncoded(end) +
            "&step=" + percentEncoded(step);
    return out + "&time=" + percentEncoded(time);
}

std::string Question::text() const
{
    return expression + "\n    " + (isRange ? "start=" + start + " end=" + end + " step=" + step : "time=" + time);
}

std::string withoutOperatorPosition(const std::string& message)
{
    static const QRegularExpression position(
        QStringLiteral("\\d+:\\d+: parse error: (?=bool modifier|label .* must not occur|comparisons between)"));
    if (qEnvironmentVariable("HALAB_LIKE") != "3.5")
        return message;
    return QString::fromStdString(message).remove(position).toStdString();
}

Verdict compareAnswers(const Answer& real, const Answer& ours, const std::function<Answer()>& askRealAgain)
{
    if (real.status == 400 && ours.status == 400 && withoutOperatorPosition(real.body) == withoutOperatorPosition(ours.body))
        return Verdict::Same;
    if (real == ours)
        return Verdict::Same;
    if (real.status == ours.status && answers_settled(real) == answers_settled(ours))
        return Verdict::RandomOrder;
    std::vector<Answer> seen{real};
    for (int i = 1; i < answers_tries; ++i) {
        seen.push_back(askRealAgain());
        if (seen.back() == ours)
            return Verdict::RandomOrder;
    }
    if (std::all_of(seen.begin(), seen.end(), [&](const Answer& one) { return one == real; }))
        return Verdict::Different;
    const auto sorted = answers_sortedEntries(ours);
    for (const Answer& one : seen)
        if (one.status == 200 && ours.status == 200 && answers_sortedEntries(one) == sorted)
            return Verdict::RandomOrder;
    for (const Answer& one : seen)
        if (one.status == ours.status && one.status != 200 && answers_errorFrame(one) == answers_errorFrame(ours))
            return Verdict::RandomOrder;
    const bool allAnswers = std::all_of(seen.begin(), seen.end(), [](const Answer& one) { return one.status == 200; });
    return allAnswers && ours.status == 200 && answers_within(seen, ours) ? Verdict::RandomSum : Verdict::Different;
}

} // namespace halab::test
