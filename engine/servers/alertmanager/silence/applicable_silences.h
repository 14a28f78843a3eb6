#pragma once

// Which silences mute an alert. Remembers for each label set what applied at which version of the
// silences, so that an alert seen again costs next to nothing. Source: Alertmanager 0.25
// silence/silence.go, Silencer, which keeps this in the marker.

#include "alertmanager/silence/silence_table.h"
#include "alertmanager/store_upkeep.h"
#include "model/labels.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace halab::alertmanager {

class ApplicableSilences {
public:
    ApplicableSilences(const SilenceTable& table, const StoreUpkeep& upkeep)
        : m_table(table)
        , m_upkeep(upkeep)
    {
    }

    /// Ids of the active silences that match, sorted. One whose matchers cannot be tried mutes nothing; Alertmanagers
    /// before 0.30 silence nothing at all while they have such a one.
    std::vector<std::string> mutes(const model::Labels& labels);
    /// Returns one of those silences, or nullptr. Changes neither the cache nor a metric.
    const Silence* peek(const model::Labels& labels) const;

    /// How many silences were compared with an alert, and how many needed not be.
    std::uint64_t scanned() const { return m_scanned; }
    std::uint64_t skipped() const { return m_skipped; }

    /// Forgets label sets that nobody asked for since the last time.
    void forgetUnused();

private:
    struct Applicable {
        std::uint64_t version = 0;
        std::vector<std::string> ids; ///< active or pending at `version`, sorted
        bool isUsed = true;
    };

    void update(Applicable& applicable, const model::Labels& labels, Time now);

    const SilenceTable& m_table;
    const StoreUpkeep& m_upkeep;
    std::map<std::uint64_t, Applicable> m_byFingerprint; ///< by the labels' fingerprint
    std::uint64_t m_scanned = 0, m_skipped = 0;
};

} // namespace halab::alertmanager
