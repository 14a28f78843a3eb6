#pragma once

// An alert as Alertmanager holds it (types.Alert).

#include "base/time.h"
#include "host/trace.h"
#include "model/labels.h"

#include <map>
#include <memory>
#include <string>
#include <vector>

namespace halab::alertmanager {

/// Sorted by name; values may be empty.
using Annotations = std::map<std::string, std::string>;

/// The annotations of one alert in one shared block, which needs less than half the memory of a map.
class PackedAnnotations {
public:
    PackedAnnotations() = default;
    PackedAnnotations(const Annotations& annotations)
        : m_pairs(model::Labels::fromSorted(std::vector<model::Labels::View>(annotations.begin(), annotations.end())))
    {
    }

    model::Labels::Iterator begin() const { return m_pairs.begin(); }
    model::Labels::Iterator end() const { return m_pairs.end(); }
    Annotations toMap() const { return {begin(), end()}; }

private:
    model::Labels m_pairs; ///< Only for storage and iteration, because it may have empty values.
};

struct Alert {
    model::Labels labels;
    PackedAnnotations annotations;
    bool annotationsGiven = true; ///< false: API v1 got none, and shows null where v2 has {}
    ZonedTime startsAt;
    ZonedTime endsAt; ///< zero time: open end
    std::string generatorUrl;
    ZonedTime updatedAt;
    bool timeout = false; ///< endsAt was set by resolve_timeout, not by the sender
    EventId received = 0; ///< the trace's event of its arrival
    std::uint64_t storedAs = 0; ///< the fingerprint, once the store has it; 0 before
    Duration changedAt{}; ///< When the store first got it as firing, or as resolved, on the steady clock.

    std::uint64_t fingerprint() const { return storedAs != 0 ? storedAs : labels.fingerprint(); }
    bool isResolvedAt(Time t) const { return !isZero(endsAt.instant) && endsAt.instant <= t; }
};

using AlertPtr = std::shared_ptr<const Alert>;
using Alerts = std::vector<AlertPtr>;

} // namespace halab::alertmanager
