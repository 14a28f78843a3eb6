#pragma once

// Chooses the caption of a running exercise from its `narration`, and withdraws it when it may have become false. The
// Runner owns it. The window, the terminal and screen readers all get their caption from here.

#include "lab/evidence/evidence.h"

#include <cstdint>
#include <functional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

/// A caption begins with an event. It ends when the state that this event reported ends, when anybody changes the
/// cluster, when a later step begins, or after `captionLifetime`. It is hidden while its `when` is false.
/// While the student is off the solution's path, an event without a fitting line gets its factual caption.
class Narrator {
public:
    static constexpr std::chrono::seconds captionLifetime{40}; ///< In lab time.

    /// `lines` must outlive the narrator.
    explicit Narrator(const std::vector<Narration>& lines);

    /// Handles the next event of the trace. Returns the line whose caption begins with it, or nullptr.
    /// `isOffPath` is called only for events that have a factual caption.
    const Narration* onEvent(const Event& event, Evidence& evidence, const std::function<bool()>& isOffPath);
    /// Withdraws the caption if it is one of the lab's lines.
    void withdrawAuthored();

    /// Returns the latest caption that has not been withdrawn, or an empty string.
    const std::string& latest() const { return m_text; }
    /// Returns latest() if it still holds at the present time, and an empty string otherwise.
    std::string current(Evidence& evidence) const;
    /// Returns a number that changes with each caption, even if its text is the same.
    std::uint64_t number() const { return m_number; }

private:
    void withdraw();
    void showFact(const Event& event, const std::function<bool()>& isOffPath);

    const std::vector<Narration>& m_lines;
    std::vector<bool> m_wasSaid;
    const Narration* m_line = nullptr; ///< The source of m_text, or nullptr for a factual caption.
    Event m_event; ///< The event with which m_text began.
    std::string m_text;
    std::uint64_t m_number = 0;
    bool m_hasStudentActed = false;
    std::set<std::string> m_shownTopics; ///< Of the factual captions since the student's latest command.
};

} // namespace halab::lab
