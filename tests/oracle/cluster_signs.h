#pragma once

// What a test can wait for in running servers, real or ours, so that it need not wait for a clock.

#include "oracle/processes.h"

namespace halab::test {

/// Flags for Alertmanagers whose probes are not the subject. With the usual half second, members on a busy machine
/// suspect each other.
inline QStringList patientProbes() { return {"--cluster.probe-interval=10m", "--cluster.probe-timeout=5m"}; }

/// The sum of the series on /metrics that begin so. 0 where there is none, or no answer.
inline double metricSum(int port, const QByteArray& beginning)
{
    double sum = 0;
    for (const auto& line : http(port, "GET", "/metrics").body.split('\n'))
        if (line.startsWith(beginning))
            sum += line.mid(line.lastIndexOf(' ') + 1).toDouble();
    return sum;
}

/// How often an Alertmanager has read its notification log: once for each flush and integration, when its turn has
/// come. A group's next flush begins after the last one has ended, so a second query means that the first is done.
inline int logQueries(int port) { return static_cast<int>(metricSum(port, "alertmanager_nflog_queries_total ")); }

/// How many notifications an Alertmanager has begun to send.
inline int notificationsBegun(int port)
{
    return static_cast<int>(metricSum(port, "alertmanager_notifications_total{"));
}

/// How many of an Alertmanager's probes were answered in time.
inline int answeredProbes(int port)
{
    return static_cast<int>(metricSum(port, "alertmanager_cluster_pings_seconds_count{"));
}

/// Waits until each of these Alertmanagers, which have one group, has begun and ended another flush.
inline bool eachFlushesAgain(const QList<int>& ports)
{
    QHash<int, int> before;
    for (const int port : ports)
        before[port] = logQueries(port);
    return eventually(
        [&] { return std::ranges::all_of(ports, [&](int port) { return logQueries(port) >= before[port] + 2; }); });
}

} // namespace halab::test
