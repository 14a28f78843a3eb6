#include "base/zones.h"

#include <QDateTime>
#include <QFileInfo>
#include <QTimeZone>

#include <functional>
#include <map>

namespace halab::zones {

namespace {

/// Returns the zone `name` from a per-thread cache, because loading it reads files.
const QTimeZone& load(std::string_view name)
{
    thread_local std::map<std::string, QTimeZone, std::less<>> zones;
    if (const auto known = zones.find(name); known != zones.end())
        return known->second;
    constexpr std::size_t zonesMax = 1000;
    if (zones.size() >= zonesMax)
        zones.clear();
    // Qt also accepts rules ("UTC+01:00", "CET-1"), but only the names in the database are valid here.
    const QString file =
        QStringLiteral("/usr/share/zoneinfo/") + QString::fromUtf8(name.data(), static_cast<qsizetype>(name.size()));
    const auto zone = name == "Local" ? QTimeZone::systemTimeZone()
        : QFileInfo(file).isFile()    ? QTimeZone(QByteArray(name.data(), static_cast<qsizetype>(name.size())))
                                      : QTimeZone();
    return zones.emplace(std::string(name), zone).first->second;
}

QDateTime at(std::int64_t moment) { return QDateTime::fromSecsSinceEpoch(moment, QTimeZone::utc()); }

} // namespace

bool isKnown(std::string_view zone) { return load(zone).isValid(); }

int offset(std::string_view zone, std::int64_t moment)
{
    const auto& loaded = load(zone);
    return loaded.isValid() ? loaded.offsetFromUtc(at(moment)) : 0;
}

std::string abbreviation(std::string_view zone, std::int64_t moment)
{
    const auto& loaded = load(zone);
    return loaded.isValid() ? loaded.abbreviation(at(moment)).toStdString() : std::string();
}

} // namespace halab::zones
