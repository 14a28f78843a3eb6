#pragma once

// Reads progress indicators from running servers, real or ours, so that tests can wait for a condition instead of
// sleeping.

#include "oracle/processes.h"

namespace halab::test {

/// Returns flags with very long probe times, for tests that are not about probing. With the default timeout of 500 ms,
/// members on a busy machine suspect each other.
inline QStringList lenientProbeFlags() { return {"--cluster.probe-interval=10m", "--cluster.probe-timeout=5m"}; }

/// Returns the sum of the series on /metrics that start with `prefix`, or 0 if there are none or the request fails.
inline double metricSum(int port, const QByteArray& prefix)
{
    double sum = 0;
    for (const auto& line : http(port, "GET", "/metrics").body.split('\n'))
        if (line.startsWith(prefix))
            sum += line.mid(line.lastIndexOf(' ') + 1).toDouble();
    return sum;
}

/// Returns how often an Alertmanager has queried its notification log: once per flush and integration, after the peer
/// wait. A group's flushes do not overlap, so a second query means that the first flush has finished.
inline int nflogQueryCount(int port) { return static_cast<int>(metricSum(port, "alertmanager_nflog_queries_total ")); }

/// Returns how many notifications an Alertmanager has started to send.
inline int startedNotificationCount(int port)
{
    return static_cast<int>(metricSum(port, "alertmanager_notifications_total{"));
}

/// Returns how many of an Alertmanager's probes were acknowledged in time.
inline int ackedProbeCount(int port)
{
    return static_cast<int>(metricSum(port, "alertmanager_cluster_pings_seconds_count{"));
}

/// Waits until each Alertmanager has completed another flush. Each must have exactly one group. Returns false on
/// timeout.
inline bool waitForNextFlush(const QList<int>& ports)
{
    QHash<int, int> before;
    for (const int port : ports)
        before[port] = nflogQueryCount(port);
    return eventually([&] {
        return std::ranges::all_of(ports, [&](int port) { return nflogQueryCount(port) >= before[port] + 2; });
    });
}

} // namespace halab::test
