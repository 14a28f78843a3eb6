#pragma once

// Locates the external programs that tests use or compare against.

#include <QDebug>
#include <QDir>
#include <QHash>
#include <QProcess>
#include <QStandardPaths>

namespace halab::test {

/// Returns the Alertmanager release under test. Our nodes emulate this release, and tests compare them with the real
/// program. The result is HALAB_LIKE if that starts with "0.", and otherwise Debian 12's 0.25.
inline QString comparedAlertmanager()
{
    const auto like = qEnvironmentVariable("HALAB_LIKE");
    return like.startsWith("0.") ? like : "0.25";
}
/// Returns the Prometheus release that tests compare against: HALAB_LIKE if it names one, otherwise Debian 12's 2.42.
inline QString comparedPrometheus()
{
    const auto like = qEnvironmentVariable("HALAB_LIKE");
    return like.isEmpty() || like.startsWith("0.") ? "2.42" : like;
}

/// Returns the directory in which the upstream releases are unpacked, with a subdirectory per Debian release. This is
/// HALAB_ORIGINALS, or by default the cache directory that test.sh uses.
inline QString upstreamReleasesDir()
{
    const auto cache = qEnvironmentVariable("XDG_CACHE_HOME", QDir::homePath() + "/.cache");
    return qEnvironmentVariable("HALAB_ORIGINALS", cache + "/halab/originals");
}

/// Returns the path of the executable `name`, or an empty string if it is not installed. Prometheus, Alertmanager,
/// promtool and amtool count as installed only if their version matches comparedPrometheus() or comparedAlertmanager().
inline QString findInstalledProgram(const QString& name)
{
    static const auto alertmanager = comparedAlertmanager(), prometheus = comparedPrometheus();
    static const QHash<QString, QByteArray> versions{{"prometheus", prometheus.toUtf8() + "."},
        {"promtool", prometheus.toUtf8() + "."}, {"prometheus-alertmanager", alertmanager.toUtf8() + "."},
        {"amtool", alertmanager.toUtf8() + "."}};
    static QHash<QString, QString> cache;
    if (const auto cached = cache.constFind(name); cached != cache.constEnd())
        return *cached;
    const bool isUnpacked = (alertmanager != "0.25" && (name == "prometheus-alertmanager" || name == "amtool")) ||
        (prometheus != "2.42" && (name == "prometheus" || name == "promtool"));
    const auto folder =
        upstreamReleasesDir() + (alertmanager == "0.28" || prometheus == "2.53" ? "/trixie/usr/bin" : "/sid/usr/bin");
    auto path = isUnpacked ? QStandardPaths::findExecutable(name, {folder}) : QStandardPaths::findExecutable(name);
    if (const auto version = versions.value(name); !path.isEmpty() && !version.isEmpty()) {
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels); // older releases print the version to stderr
        process.start(path, {"--version"});
        process.waitForFinished();
        if (const auto output = process.readAll(); !output.contains(" version " + version)) {
            qWarning().noquote() << path << "is not of version"
                                 << version + "x and not used:" << output.left(output.indexOf('\n'));
            path.clear();
        }
    }
    if (name == "prometheus-alertmanager" && !path.isEmpty() && !QDir("/usr/share/prometheus/alertmanager").exists()) {
        qWarning().noquote() << path << "does not start without its templates: use tests/support/with_originals.sh";
        path.clear();
    }
    return *cache.insert(name, path);
}

} // namespace halab::test
