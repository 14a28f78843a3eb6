#pragma once

// Small words for the tests of a head.

#include "tsdb/head.h"

#include <QString>
#include <QStringList>

#include <limits>
#include <string>
#include <string_view>
#include <vector>

namespace halab::test {

inline constexpr qint64 minute = 60'000;
inline constexpr qint64 hour = 60 * minute;
inline constexpr qint64 longAgo = std::numeric_limits<std::int64_t>::min();
inline constexpr qint64 forever = std::numeric_limits<std::int64_t>::max();

/// One sample in a commit of its own.
inline tsdb::Appender::Appended put(tsdb::Head& head, const model::Labels& labels, std::int64_t t, double v)
{
    auto appender = head.appender();
    const auto appended = appender.append(0, labels, t, v);
    static_cast<void>(appender.commit());
    return appended;
}

inline model::Matcher matcher(model::Matcher::Type type, const char* name, const char* value)
{
    return model::Matcher::make(type, name, value).value();
}

inline std::vector<model::Sample> samplesOf(const tsdb::Selection& selection, std::size_t i)
{
    std::vector<model::Sample> samples;
    auto iterator = selection.samples(i);
    for (model::Sample sample; iterator.next(sample);)
        samples.push_back(sample);
    return samples;
}

/// "t:v t:v …"
inline QString text(const std::vector<model::Sample>& samples)
{
    QStringList parts;
    for (const auto& [t, v] : samples)
        parts << QString("%1:%2").arg(t).arg(model::isStaleNaN(v) ? QString("stale") : QString::number(v));
    return parts.join(' ');
}

/// The series of a selection by the value of a label, each with its samples: "a[1:1 2:2] b[]".
inline QString text(const tsdb::Selection& selection, const char* label = "__name__")
{
    QStringList parts;
    for (std::size_t i = 0; i < selection.size(); ++i)
        parts << QString::fromStdString(std::string(selection.labels(i).get(label))) + '[' + text(samplesOf(selection, i)) + ']';
    return parts.join(' ');
}

inline QString text(const std::vector<std::string_view>& texts)
{
    QStringList parts;
    for (const auto one : texts)
        parts << QString::fromStdString(std::string(one));
    return parts.join(' ');
}

} // namespace halab::test
