#pragma once

// The rounds of one step (`rounds` in lab.yaml): each has checks of its own, whose clock begins with the round's first
// event that fits. They may be played again and again; the last trial counts.

#include "exercise/guide_view.h"
#include "lab/checks/judge.h"

#include <map>
#include <string>
#include <vector>

namespace halab::lab {

class Rounds {
public:
    Rounds() = default; ///< of a step without any
    explicit Rounds(const Step& step)
        : m_step(&step)
    {
    }

    /// Looks for what has begun from `since` on. True where a new trial has.
    bool look(EventId since, const Evidence& evidence);
    const Judge::Anchor& anchor(const std::string& round) const;

    /// `checks` shows what `judges` say, one by one.
    std::vector<RoundView> view(
        const std::vector<CheckView>& checks, const std::vector<Judge>& judges, const Evidence& evidence) const;

private:
    const Step* m_step = nullptr;
    EventId m_trial = 0; ///< the event with which it began; 0 = there was none
    std::string m_current; ///< the round that began last
    std::map<std::string, Judge::Anchor> m_anchors;
};

} // namespace halab::lab
