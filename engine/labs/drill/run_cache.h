#pragma once

// Remembers the runs of drills, so that a repeated drill need not simulate them again. Labs repeat their drills
// whenever they replay a run: for a retry, an undo or an earlier moment.

#include <cstddef>
#include <map>
#include <mutex>
#include <optional>
#include <string>

namespace halab::drill {

struct DrillCluster;
struct DrillOptions;

/// Stores serialized runs by key. Implementations must be thread-safe, and may forget any entry.
class RunCache {
public:
    virtual ~RunCache() = default;

    virtual std::optional<std::string> find(const std::string& key) const = 0;
    virtual void store(const std::string& key, const std::string& run) = 0;
};

/// A RunCache that is emptied when its runs would exceed `bytesMax`.
class MemoryRunCache final : public RunCache {
public:
    explicit MemoryRunCache(std::size_t bytesMax);

    std::optional<std::string> find(const std::string& key) const override;
    void store(const std::string& key, const std::string& run) override;

private:
    std::size_t m_bytesMax, m_storedBytes = 0;
    mutable std::mutex m_mutex;
    std::map<std::string, std::string> m_runs;
};

/// Returns a hexadecimal digest of everything that the runs of a drill depend on.
std::string digestDrillInputs(const DrillCluster& cluster, const DrillOptions& options);

} // namespace halab::drill
