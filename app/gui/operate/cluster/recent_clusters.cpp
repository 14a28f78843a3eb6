#include "gui/operate/cluster/recent_clusters.h"

#include "base/i18n.h"
#include "cluster/design/workshop.h"
#include "gui/operate/cluster/cluster_start.h"
#include "host/world.h"
#include "lab/loading/loader.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLocale>
#include <QSettings>

#include <algorithm>

namespace halab::app {

namespace {

const QString recentClustersKey = QStringLiteral("clusters/recent");

int countBySeverity(const std::vector<lint::CheckFinding>& findings, lint::Severity severity)
{
    return int(std::ranges::count(findings, severity, &lint::CheckFinding::severity));
}

} // namespace

QString RecentCluster::caption() const { return title + QStringLiteral(" · ") + summary; }

bool RecentCluster::hasMissingFiles() const
{
    return std::ranges::any_of(paths, [](const QString& path) { return !QFileInfo::exists(path); });
}

bool RecentCluster::isSame(const RecentCluster& other) const
{
    const auto countsOf = [](const RecentCluster& entry) {
        return QList{entry.counts.prometheus, entry.counts.alertmanagers, entry.counts.targets, entry.counts.machines,
            entry.counts.zones};
    };
    return paths == other.paths && (!paths.isEmpty() || countsOf(*this) == countsOf(other));
}

QList<RecentCluster> RecentClusters::load()
{
    constexpr int nodesMax = 9;
    QSettings settings;
    QList<RecentCluster> out;
    const int count = std::min(settings.beginReadArray(recentClustersKey), entriesMax);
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
            .summary = settings.value(QStringLiteral("about")).toString(),
            .errors = number("errors"),
            .warnings = number("warnings"),
            .hints = number("hints"),
            .isLinted = settings.value(QStringLiteral("checked")).toBool(),
            .lastUsedAt = settings.value(QStringLiteral("when")).toDateTime()});
    }
    settings.endArray();
    return out;
}

QList<RecentCluster> RecentClusters::openable()
{
    auto clusters = load();
    clusters.removeIf([](const RecentCluster& entry) { return entry.hasMissingFiles(); });
    return clusters;
}

void RecentClusters::save(const QList<RecentCluster>& clusters)
{
    QSettings settings;
    settings.remove(recentClustersKey);
    settings.beginWriteArray(recentClustersKey, int(clusters.size()));
    for (int i = 0; i < clusters.size(); ++i) {
        settings.setArrayIndex(i);
        const auto& entry = clusters[i];
        settings.setValue(QStringLiteral("paths"), entry.paths);
        settings.setValue(QStringLiteral("prometheus"), entry.counts.prometheus);
        settings.setValue(QStringLiteral("alertmanagers"), entry.counts.alertmanagers);
        settings.setValue(QStringLiteral("targets"), entry.counts.targets);
        settings.setValue(QStringLiteral("machines"), entry.counts.machines);
        settings.setValue(QStringLiteral("zones"), entry.counts.zones);
        settings.setValue(QStringLiteral("title"), entry.title);
        settings.setValue(QStringLiteral("about"), entry.summary);
        settings.setValue(QStringLiteral("errors"), entry.errors);
        settings.setValue(QStringLiteral("warnings"), entry.warnings);
        settings.setValue(QStringLiteral("hints"), entry.hints);
        settings.setValue(QStringLiteral("checked"), entry.isLinted);
        settings.setValue(QStringLiteral("when"), entry.lastUsedAt);
    }
    settings.endArray();
}

void RecentClusters::remember(const ClusterStart& start, const QStringList& paths)
{
    RecentCluster entry{.paths = paths,
        .counts = start.counts,
        .title = start.title,
        .summary = start.summary,
        .isLinted = start.files != nullptr,
        .lastUsedAt = QDateTime::currentDateTime()};
    if (start.files) {
        using lint::Severity;
        const auto& findings = start.files->findings();
        entry.errors = countBySeverity(findings, Severity::Error);
        entry.warnings = countBySeverity(findings, Severity::Warning);
        entry.hints = countBySeverity(findings, Severity::Hint);
    }
    add(entry);
}

void RecentClusters::rememberFolder(const QString& folder)
{
    const auto saved = lab::loadExercise(makeMachineHost()->host().disk(), folder.toStdString());
    const bool isNamed = saved && saved->title != lab::workshopTitle;
    add({.paths = {folder},
        .title = isNamed ? QString::fromStdString(saved->title) : QFileInfo(folder).fileName(),
        .summary = QCoreApplication::translate("RecentClusters", "a saved cluster"),
        .lastUsedAt = QDateTime::currentDateTime()});
}

void RecentClusters::add(const RecentCluster& cluster)
{
    auto clusters = load();
    if (clusters.size() >= entriesMax) // evict entries with missing files first
        clusters = openable();
    clusters.removeIf([&](const RecentCluster& entry) { return entry.isSame(cluster); });
    clusters.prepend(cluster);
    save(clusters.mid(0, entriesMax));
}

void RecentClusters::forget(const RecentCluster& cluster)
{
    auto clusters = load();
    clusters.removeIf([&](const RecentCluster& entry) { return entry.isSame(cluster); });
    save(clusters);
}

QString relativeDateText(const QDateTime& when, const QDateTime& now)
{
    const auto days = when.date().daysTo(now.date());
    const QLocale locale(QString::fromStdString(I18n::language())); // match the UI language
    if (days == 0)
        return QCoreApplication::translate("RecentClusters", "today, %1").arg(when.toString(QStringLiteral("HH:mm")));
    return days == 1 ? QCoreApplication::translate("RecentClusters", "yesterday")
                     : locale.toString(when.date(), QStringLiteral("d MMMM"));
}

} // namespace halab::app
