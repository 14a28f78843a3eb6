#pragma once

// Helpers that compare the targets discovered by a real Prometheus and by ours.

#include "oracle/cluster_progress.h"

namespace halab::test {

/// Returns one sorted line per target of a server: `pool {discovered} → {labels}` or `dropped {discovered}`.
inline QStringList fetchTargetLines(int port)
{
    const auto text = [](const QJsonValue& labels) {
        return QString::fromUtf8(QJsonDocument(labels.toObject()).toJson(QJsonDocument::Compact));
    };
    const QJsonObject data = http(port, "GET", "/api/v1/targets").json().object()["data"].toObject();
    QStringList out;
    for (const auto& target : data["activeTargets"].toArray())
        out << target.toObject()["scrapePool"].toString() + " " + text(target.toObject()["discoveredLabels"]) + " → " +
                text(target.toObject()["labels"]);
    for (const auto& target : data["droppedTargets"].toArray())
        out << "dropped " + text(target.toObject()["discoveredLabels"]);
    out.sort();
    return out;
}

/// Runs a real Prometheus and ours with the same scrape jobs.
class DiscoveringPair {
public:
    DiscoveringPair(const QString& release, const QByteArray& jobs)
    {
        const QString realExecutable =
            release == "2.42" ? findInstalledProgram("prometheus") : upstreamReleasesDir() + "/sid/usr/bin/prometheus";
        const QByteArray config = "global: {scrape_interval: 10s}\nscrape_configs:\n" + jobs;
        const auto run = [&](const QString& program, QStringList flags, int port, const QString& data) {
            flags << "--config.file=prometheus.yml"
                  << "--web.listen-address=" + local(port) << "--storage.tsdb.path=" + data;
            return std::make_unique<Program>(program, flags, folder.path());
        };
        writeFile(folder.filePath("prometheus.yml"), config);
        m_real = run(realExecutable, {}, m_realPort, "real");
        m_ours = run(ourProgram(), {"prometheus", "--like=" + release}, m_ourPort, "ours");
    }

    static bool isReleaseInstalled(const QString& release)
    {
        return release == "2.42" ? !findInstalledProgram("prometheus").isEmpty()
                                 : QFileInfo::exists(upstreamReleasesDir() + "/sid/usr/bin/prometheus");
    }

    bool isReady() { return m_real->isReady(m_realPort) && m_ours->isReady(m_ourPort); }
    QByteArray logs() { return m_real->log() + "\n--- ours\n" + m_ours->log(); }

    /// Waits until the counter `series` reaches `value` on both servers. Returns false on timeout.
    bool waitForCounter(const QByteArray& series, int value) const
    {
        return eventually(
            [&] { return metricSum(m_realPort, series) >= value && metricSum(m_ourPort, series) >= value; });
    }

    /// Waits until the real server has `count` targets and ours has the same ones. Returns an empty array on success,
    /// or the differences on timeout.
    QByteArray agreeOn(int count)
    {
        QStringList theirs, ours;
        const bool agree = eventually([&] {
            theirs = fetchTargetLines(m_realPort);
            ours = fetchTargetLines(m_ourPort);
            return theirs.size() == count && ours == theirs;
        });
        if (agree)
            return {};
        QString out = QString("%1 targets, %2 of ours, expected %3\n").arg(theirs.size()).arg(ours.size()).arg(count);
        for (const QString& line : theirs)
            if (!ours.contains(line))
                out += "real: " + line + "\n";
        for (const QString& line : ours)
            if (!theirs.contains(line))
                out += "ours: " + line + "\n";
        return out.toUtf8();
    }

    QTemporaryDir folder;

private:
    int m_realPort = freePort(), m_ourPort = freePort();
    std::unique_ptr<Program> m_real, m_ours;
};

} // namespace halab::test

#define AGREE_ON(pair, count)                                                                                          \
    do {                                                                                                               \
        const QByteArray difference = (pair).agreeOn(count);                                                           \
        QVERIFY2(difference.isEmpty(), difference.constData());                                                        \
    } while (false)
