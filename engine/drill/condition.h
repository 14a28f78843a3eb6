#pragma once

// What a rule's expression says of its alerts, without any series: whom they are about, and which labels they keep.

#include "model/labels.h"
#include "model/matcher.h"

#include <string>
#include <vector>

namespace halab::lab::drill {

class Condition {
public:
    explicit Condition(const std::string& expression);

    bool selectsSeries() const { return m_selects; }
    /// Of its first selector, from which its alerts have their labels.
    const std::string& metric() const { return m_metric; }
    /// Whether the selector asks for a job or an instance.
    bool namesTargets() const;
    bool mayMean(const model::Labels& target) const;

    /// A series of this target that the selector takes, with `more` labels.
    model::Labels seriesOf(const model::Labels& target, const model::Labels& more) const;
    /// What its aggregations leave of them.
    model::Labels kept(const model::Labels& series) const;

private:
    struct Grouping {
        std::vector<std::string> labels;
        bool without = false;
    };

    bool m_selects = false;
    std::string m_metric;
    std::vector<model::Matcher> m_matchers;
    std::vector<Grouping> m_groupings;
};

} // namespace halab::lab::drill
