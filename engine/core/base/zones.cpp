#include "base/zones.h"

#include <QDateTime>
#include <QFileInfo>
#include <QTimeZone>

#include <functional>
#include <map>

namespace halab::zones {

namespace {

/// Returns the zone `name` from a per-thread cache, because loading it reads files.
const QTimeZone& loadZone(std::string_view name)
{
    thread_local std::map<std::string, QTimeZone, std::less<>> zones;
    if (const auto cached = zones.find(name); cached != zones.end())
        return cached->second;
    constexpr std::size_t zonesMax = 1000;
    if (zones.size() >= zonesMax)
        zones.clear();
    // Qt also accepts rules ("UTC+01:00", "CET-1"), but only the names in the database are valid here.
    const QString file = qEnvironmentVariable("TZDIR", QStringLiteral("/usr/share/zoneinfo")) + u'/' +
        QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size()));
    const auto zone = name == "Local" ? QTimeZone::systemTimeZone()
        : QFileInfo(file).isFile()    ? QTimeZone(QByteArray(name.data(), static_cast<qsizetype>(name.size())))
                                      : QTimeZone();
    return zones.emplace(std::string(name), zone).first->second;
}

QDateTime toUtcDateTime(std::int64_t unixSeconds)
{
    return QDateTime::fromSecsSinceEpoch(unixSeconds, QTimeZone::utc());
}

} // namespace

bool isKnown(std::string_view zone) { return loadZone(zone).isValid(); }

int utcOffset(std::string_view zone, std::int64_t unixSeconds)
{
    const auto& loaded = loadZone(zone);
    return loaded.isValid() ? loaded.offsetFromUtc(toUtcDateTime(unixSeconds)) : 0;
}

std::string abbreviation(std::string_view zone, std::int64_t unixSeconds)
{
    const auto& loaded = loadZone(zone);
    return loaded.isValid() ? loaded.abbreviation(toUtcDateTime(unixSeconds)).toStdString() : std::string();
}

} // namespace halab::zones
