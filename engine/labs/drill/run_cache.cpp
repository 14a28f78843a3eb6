#include "drill/run_cache.h"

#include "base/hash.h"
#include "drill/drill.h"

#include <cstdint>
#include <ranges>
#include <type_traits>
#include <utility>

namespace halab::drill {

namespace {

/// Writes values so that different ones never give the same text. Each struct is unpacked with a structured binding,
/// so a new field does not compile until it is listed here.
class DrillInputWriter {
public:
    template <class... Values> void writeAll(const Values&... values) { (write(values), ...); }
    const std::string& text() const { return m_text; }

private:
    template <class Value>
        requires std::is_integral_v<Value> || std::is_enum_v<Value>
    void write(Value value)
    {
        m_text += std::to_string(static_cast<std::int64_t>(value)) + ' ';
    }
    void write(Duration duration) { write(duration.count()); }
    void write(const std::string& value)
    {
        write(value.size());
        m_text += value;
    }
    template <class Key, class Value> void write(const std::pair<Key, Value>& entry)
    {
        writeAll(entry.first, entry.second);
    }
    template <std::ranges::sized_range Values> void write(const Values& values)
    {
        write(values.size());
        for (const auto& value : values)
            write(value);
    }
    void write(const lab::NodeSpec& node)
    {
        const auto& [name, kind, arguments, publish, files, originalFiles, sources, environment, webPort, start, names,
            machine, plays, hasGenericName, sharesDisk, isWatched, blocked, hasOwnLocalhost, hasVolume, mayShareMachine,
            isInvented, replay, originalArguments, unreachable, isDerived] = node;
        writeAll(name, kind, arguments, publish, files, originalFiles, sources, environment, webPort, start, names,
            machine, plays, hasGenericName, sharesDisk, isWatched, blocked, hasOwnLocalhost, hasVolume, mayShareMachine,
            isInvented, replay, originalArguments, unreachable, isDerived);
    }
    void write(const lab::MachineSpec& machine)
    {
        const auto& [name, zone, address] = machine;
        writeAll(name, zone, address);
    }
    void write(const DrillCluster& cluster)
    {
        const auto& [nodes, site, notes, caveats, proxiedReceivers, hasMockRules] = cluster;
        const auto& [machines, zones] = site;
        writeAll(nodes, machines, zones, notes, caveats, proxiedReceivers, hasMockRules);
    }
    void write(const DrillFailure& failure)
    {
        const auto& [kind, names, delay, displayName] = failure;
        writeAll(kind, names, delay, displayName);
    }
    void write(const DrillOptions& options)
    {
        // The last three do not change any run.
        const auto& [simultaneousFailures, allowedDelay, seed, checkedPromises, kinds, targetNames, explicitFailures,
            isBrief, hasOnlyTypicalFailures, isExhaustive, shard, shards, timeBudget, cores, cache] = options;
        writeAll(simultaneousFailures, allowedDelay, seed, checkedPromises, kinds, targetNames, explicitFailures,
            isBrief, hasOnlyTypicalFailures, isExhaustive, shard, shards);
    }

    std::string m_text;
};

} // namespace

MemoryRunCache::MemoryRunCache(std::size_t bytesMax)
    : m_bytesMax(bytesMax)
{
}

std::optional<std::string> MemoryRunCache::find(const std::string& key) const
{
    const std::scoped_lock lock(m_mutex);
    const auto found = m_runs.find(key);
    return found == m_runs.end() ? std::nullopt : std::optional(found->second);
}

void MemoryRunCache::store(const std::string& key, const std::string& run)
{
    if (run.size() > m_bytesMax)
        return;
    const std::scoped_lock lock(m_mutex);
    if (m_storedBytes + run.size() > m_bytesMax) {
        m_runs.clear();
        m_storedBytes = 0;
    }
    if (m_runs.emplace(key, run).second)
        m_storedBytes += run.size();
}

std::string digestDrillInputs(const DrillCluster& cluster, const DrillOptions& options)
{
    DrillInputWriter writer;
    writer.writeAll(cluster, options);
    return sha256Hex(writer.text());
}

} // namespace halab::drill
