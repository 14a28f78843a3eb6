#include "gui/operate/cluster/recent_clusters.h"

#include "base/words.h"
#include "gui/operate/cluster/cluster_start.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>
#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

const QString recentKey = QStringLiteral("clusters/recent");

int countOf(const std::vector<deploy::lint::Finding>& findings, deploy::lint::Severity severity)
{
    return int(std::ranges::count(findings, severity, &deploy::lint::Finding::severity));
}

} // namespace

bool RecentCluster::isGone() const
{
    return std::ranges::any_of(paths, [](const QString& path) { return !QFileInfo::exists(path); });
}

bool RecentCluster::isSame(const RecentCluster& other) const
{
    const auto built = [](const RecentCluster& one) {
        return QList{
            one.counts.prometheus, one.counts.alertmanagers, one.counts.targets, one.counts.machines, one.counts.zones};
    };
    return paths == other.paths && (!paths.isEmpty() || built(*this) == built(other));
}

QList<RecentCluster> RecentClusters::load()
{
    constexpr int nodesMax = 9;
    QSettings settings;
    QList<RecentCluster> out;
    const int count = std::min(settings.beginReadArray(recentKey), keptMax);
    for (int i = 0; i < count; ++i) {
        settings.setArrayIndex(i);
        const auto number = [&](const char* key) { return settings.value(QLatin1String(key)).toInt(); };
        const auto nodes = [&](const char* key) { return std::clamp(number(key), 1, nodesMax); };
        out.append({.paths = settings.value(QStringLiteral("paths")).toStringList(),
            .counts = {.prometheus = nodes("prometheus"),
                .alertmanagers = nodes("alertmanagers"),
                .targets = nodes("targets"),
                .machines = number("machines"),
                .zones = nodes("zones")},
            .title = settings.value(QStringLiteral("title")).toString(),
            .about = settings.value(QStringLiteral("about")).toString(),
            .errors = number("errors"),
            .warnings = number("warnings"),
            .hints = number("hints"),
            .isChecked = settings.value(QStringLiteral("checked")).toBool(),
            .when = settings.value(QStringLiteral("when")).toDateTime()});
    }
    settings.endArray();
    return out;
}

QList<RecentCluster> RecentClusters::openable()
{
    auto all = load();
    all.removeIf([](const RecentCluster& one) { return one.isGone(); });
    return all;
}

void RecentClusters::save(const QList<RecentCluster>& all)
{
    QSettings settings;
    settings.remove(recentKey);
    settings.beginWriteArray(recentKey, int(all.size()));
    for (int i = 0; i < all.size(); ++i) {
        settings.setArrayIndex(i);
        const auto& one = all[i];
        settings.setValue(QStringLiteral("paths"), one.paths);
        settings.setValue(QStringLiteral("prometheus"), one.counts.prometheus);
        settings.setValue(QStringLiteral("alertmanagers"), one.counts.alertmanagers);
        settings.setValue(QStringLiteral("targets"), one.counts.targets);
        settings.setValue(QStringLiteral("machines"), one.counts.machines);
        settings.setValue(QStringLiteral("zones"), one.counts.zones);
        settings.setValue(QStringLiteral("title"), one.title);
        settings.setValue(QStringLiteral("about"), one.about);
        settings.setValue(QStringLiteral("errors"), one.errors);
        settings.setValue(QStringLiteral("warnings"), one.warnings);
        settings.setValue(QStringLiteral("hints"), one.hints);
        settings.setValue(QStringLiteral("checked"), one.isChecked);
        settings.setValue(QStringLiteral("when"), one.when);
    }
    settings.endArray();
}

void RecentClusters::remember(const ClusterStart& start, const QStringList& paths)
{
    RecentCluster now{.paths = paths,
        .counts = start.counts,
        .title = start.title,
        .about = start.about,
        .isChecked = start.files != nullptr,
        .when = QDateTime::currentDateTime()};
    if (start.files) {
        using deploy::lint::Severity;
        const auto& findings = start.files->findings();
        now.errors = countOf(findings, Severity::Error);
        now.warnings = countOf(findings, Severity::Warning);
        now.hints = countOf(findings, Severity::Hint);
    }
    add(now);
}

void RecentClusters::rememberFolder(const QString& folder)
{
    add({.paths = {folder},
        .title = QFileInfo(folder).fileName(),
        .about = QCoreApplication::translate("RecentClusters", "a saved cluster"),
        .when = QDateTime::currentDateTime()});
}

void RecentClusters::add(const RecentCluster& cluster)
{
    auto all = load();
    if (all.size() >= keptMax) // evict entries with missing files first
        all = openable();
    all.removeIf([&](const RecentCluster& one) { return one.isSame(cluster); });
    all.prepend(cluster);
    save(all.mid(0, keptMax));
}

void RecentClusters::forget(const RecentCluster& cluster)
{
    auto all = load();
    all.removeIf([&](const RecentCluster& one) { return one.isSame(cluster); });
    save(all);
}

QString whenText(const QDateTime& when, const QDateTime& now)
{
    const auto days = when.date().daysTo(now.date());
    const QLocale locale(QString::fromStdString(Words::language())); // match the UI language
    if (days == 0)
        return QCoreApplication::translate("RecentClusters", "today, %1").arg(when.toString(QStringLiteral("HH:mm")));
    return days == 1 ? QCoreApplication::translate("RecentClusters", "yesterday")
                     : locale.toString(when.date(), QStringLiteral("d MMMM"));
}

} // namespace halab::app
