#pragma once

// One alert may reach a receiver through several groups or integrations. For Alertmanager these have nothing to do with
// each other. For the person who is notified twice they are one matter.

#include "explain/group_history.h"

#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace halab::explain {

class Matters {
public:
    /// `histories` must live as long as this.
    explicit Matters(const std::vector<GroupHistory>& histories);

    /// Each history is in one of them, most of them alone.
    std::vector<std::vector<const GroupHistory*>> all() const;
    /// The message of another history that this one repeats; null for none.
    const Place* original(const Message& message) const;
    /// Of the first message of a history: one just before it, by the same route, about another alert of the same name.
    const Place* namesake(const GroupHistory& history) const;

private:
    void findOriginals(const std::vector<Place>& arrivals);
    bool repeats(const Place& again, const Place& before) const;
    bool areNamesakes(const Place& one, const Place& other) const;
    std::size_t indexOf(const GroupHistory* history) const;
    std::size_t leaderOf(std::size_t history) const;

    const std::vector<GroupHistory>& m_histories;
    std::vector<GroupKey> m_keys; ///< of each history
    std::vector<std::size_t> m_leaders; ///< likewise: an earlier one of its matter, or itself
    std::map<const Message*, Place> m_originals, m_namesakes;
};

} // namespace halab::explain
