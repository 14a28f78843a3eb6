#include "prometheus/remote/replica_election.h"

#include "base/json.h"

#include <algorithm>
#include <string_view>
#include <utility>

namespace halab::prometheus {

namespace {

/// Maximum number of clusters for which an elected replica is tracked. It bounds memory use, because senders choose
/// their own cluster names.
constexpr std::size_t clustersMax = 1000;

} // namespace

ReplicaElection::ReplicaElection(const ReplicaOptions& options, Disk& disk)
    : m_options(options)
    , m_disk(disk)
{
    if (!m_options.file.empty())
        loadState();
}

/// Restores the elected replicas from the state file. An unreadable file is ignored. Each cluster then elects the first
/// replica that sends samples.
void ReplicaElection::loadState()
{
    const auto text = m_disk.read(m_options.file);
    const auto state = text ? json::parse(*text) : std::unexpected(text.error());
    const auto* const clusters = state ? state->object() : nullptr;
    if (clusters == nullptr)
        return;
    for (const auto& [cluster, elected] : *clusters)
        if (const auto replica = elected["replica"].text(); !replica.empty() && m_elected.size() < clustersMax)
            m_elected[cluster] = {
                replica, fromUnixMilliseconds(static_cast<std::int64_t>(elected["noted"].numberOr(0)))};
}

/// Writes the elected replicas to the state file. A write error is ignored, because it only means that the elections do
/// not survive a restart.
void ReplicaElection::saveState() const
{
    if (m_options.file.empty())
        return;
    json::Writer out;
    out.beginObject();
    for (const auto& [cluster, elected] : m_elected) {
        out.key(cluster).beginObject().field("replica", std::string_view(elected.replica));
        out.field("noted", unixMilliseconds(elected.lastSeenAt)).endObject();
    }
    out.endObject();
    static_cast<void>(m_disk.replace(m_options.file, out.text()));
}

Time ReplicaElection::nextDecisionTime(Time after) const
{
    const auto periodMs = std::max<std::int64_t>(1, m_options.updateTimeout / std::chrono::milliseconds{1});
    return fromUnixMilliseconds((unixMilliseconds(after) / periodMs + 1) * periodMs);
}

ReplicaElection::Verdict ReplicaElection::checkReplica(const std::string& cluster, const std::string& replica, Time now)
{
    const auto found = m_elected.find(cluster);
    if (found == m_elected.end()) {
        const bool hasSpace = m_elected.size() < clustersMax;
        if (hasSpace) {
            m_elected[cluster] = {replica, now};
            saveState();
        }
        return {.isAccepted = true, .electedReplica = replica, .isNewlyElected = hasSpace};
    }
    ElectedReplica& elected = found->second;
    if (elected.replica == replica) {
        if (nextDecisionTime(std::exchange(elected.lastSeenAt, now)) <= now)
            saveState();
        return {.isAccepted = true, .electedReplica = replica};
    }
    // A decision considers only the other replicas that have sent since the previous decision.
    const Time decision = nextDecisionTime(std::exchange(elected.otherReplicaSeenAt, now).value_or(now));
    if (decision > now || decision - elected.lastSeenAt < std::max(m_options.failoverTimeout, m_options.updateTimeout))
        return {.isAccepted = false, .electedReplica = elected.replica};
    auto old = std::exchange(elected, {replica, now});
    saveState();
    return {.isAccepted = true,
        .electedReplica = replica,
        .isNewlyElected = true,
        .previousReplica = std::move(old.replica),
        .previousIdleTime = now - old.lastSeenAt};
}

} // namespace halab::prometheus
