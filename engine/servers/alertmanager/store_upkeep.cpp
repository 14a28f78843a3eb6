#include "alertmanager/store_upkeep.h"

#include "alertmanager/records.h"
#include "base/durations.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace halab::alertmanager {

namespace store_detail {

const std::vector<double> querySeconds{.005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10};

constexpr Duration changesGather = std::chrono::milliseconds{100};
constexpr Duration writeRetry = std::chrono::seconds{5};
constexpr int restPerWrite = 20;

std::string metric(const StoreNames& names, const char* what)
{
    return std::string("alertmanager_") + names.component + "_" + what;
}

} // namespace store_detail

using store_detail::metric;

StoreUpkeep::StoreUpkeep(
    Host& host, const StoreNames& names, SnapshotFile file, exposition::Registry& metrics, const Traits& traits)
    : m_host(host)
    , m_component(names.component)
    , m_file(std::move(file))
    , m_gcDuration(metrics.summary(metric(names, "gc_duration_seconds"),
          std::string("Duration of the last ") + names.noun + " garbage collection cycle.", {}))
    , m_snapshotDuration(metrics.summary(metric(names, "snapshot_duration_seconds"),
          std::string("Duration of the last ") + names.noun + " snapshot.", {}))
    , m_snapshotSize(metrics.gauge(metric(names, "snapshot_size_bytes"),
          std::string("Size of the last ") + names.noun + " snapshot in bytes."))
    , m_queries(metrics.counter(metric(names, "queries_total"), names.queriesHelp))
    , m_queryErrors(metrics.counter(metric(names, "query_errors_total"), names.queryErrorsHelp))
    , m_queryDuration(metrics.histogram(metric(names, "query_duration_seconds"),
          std::string("Duration of ") + names.noun + " query evaluation.", store_detail::querySeconds))
    , m_propagated(metrics.counter(metric(names, "gossip_messages_propagated_total"),
          "Number of received gossip messages that have been further gossiped."))
{
    if (!traits.hasReasonMetrics)
        return;
    const auto help = std::string("How many maintenances were executed for ") + names.kept;
    m_maintenances = &metrics.counter(metric(names, "maintenance_total"), help + ".");
    m_failedMaintenances = &metrics.counter(metric(names, "maintenance_errors_total"), help + " that failed.");
}

Result<std::optional<std::string>> StoreUpkeep::readSnapshot() const
{
    if (m_file.path.empty() || !m_host.disk().exists(m_file.path))
        return std::nullopt;
    auto bytes = m_host.disk().read(m_file.path);
    HALAB_TRY(bytes);
    return std::move(*bytes);
}

Result<std::size_t> StoreUpkeep::collectAndWrite(
    const std::function<Status()>& collectGarbage, const Marshal& marshal)
{
    const auto gcBegan = elapsed();
    const auto collected = collectGarbage();
    m_gcDuration.observe(seconds(elapsed() - gcBegan));
    HALAB_TRY(collected);
    if (m_file.path.empty())
        return std::size_t{0};
    const auto written = write(marshal);
    m_snapshotDuration.observe(seconds(m_writeTook));
    return written;
}

Result<std::size_t> StoreUpkeep::write(const Marshal& marshal)
{
    const auto began = elapsed();
    const auto bytes = marshal();
    const auto written = m_host.disk().replace(m_file.path, bytes);
    m_writeTook = elapsed() - began;
    HALAB_TRY(written);
    m_write.stop(); // whatever was still to be stored is
    if (std::exchange(m_isBehind, false))
        m_host.trace().log("info", m_component, "Changes are stored again", {{"file", m_file.path}});
    return bytes.size();
}

Status StoreUpkeep::storeNow(const Marshal& marshal)
{
    if (m_file.path.empty() || !m_file.holdsChanges)
        return {};
    const auto written = write(marshal);
    HALAB_TRY(written);
    return {};
}

void StoreUpkeep::storeSoon(const Marshal& marshal)
{
    if (!m_file.path.empty() && m_file.holdsChanges && !m_write.isRunning())
        writeIn(std::max(store_detail::changesGather, store_detail::restPerWrite * m_writeTook), marshal);
}

void StoreUpkeep::writeIn(Duration delay, const Marshal& marshal)
{
    m_write = m_host.clock().after(delay, [this, marshal] {
        const auto written = write(marshal);
        if (written)
            return;
        if (!std::exchange(m_isBehind, true))
            m_host.trace().log("error", m_component,
                "Changes could not be stored and would be lost with this process; trying again",
                {{"err", written.error().message}});
        writeIn(std::max(store_detail::writeRetry, store_detail::restPerWrite * m_writeTook), marshal);
    });
}

Status StoreUpkeep::maintain(
    const std::function<Status()>& collectGarbage, const Marshal& marshal)
{
    const auto began = elapsed();
    m_host.trace().log("debug", m_component, "Running maintenance");
    const auto size = collectAndWrite(collectGarbage, marshal);
    m_snapshotSize.set(static_cast<double>(size.value_or(0)));
    if (m_maintenances)
        m_maintenances->add();
    if (m_failedMaintenances && !size)
        m_failedMaintenances->add();
    m_host.trace().log("debug", m_component, "Maintenance done",
        {{"duration", formatGoDuration(elapsed() - began)}, {"size", static_cast<std::int64_t>(size.value_or(0))}});
    HALAB_TRY(size);
    return {};
}

void StoreUpkeep::countQuery(Duration began) const
{
    m_queries.add();
    m_queryDuration.observe(seconds(elapsed() - began));
}

void StoreUpkeep::broadcast(std::string records) const
{
    if (m_broadcast)
        m_broadcast(std::move(records));
}

void StoreUpkeep::gossipOn(std::string_view records) const
{
    if (records.size() > oversizeBytes)
        return;
    m_propagated.add();
    broadcast(std::string(records));
}

} // namespace halab::alertmanager
