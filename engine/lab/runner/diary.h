#pragma once

// What happened in each step: what the lab did where it solved the step, and what the step said where the student went
// a wrong way.

#include "exercise/guide_view.h"
#include "host/trace.h"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::lab {

class Diary {
public:
    static constexpr std::size_t entriesMax = 20; ///< a step

    /// What a check or an invariant says while it has not passed.
    enum class Remark { Advice, Failure, WrongAnswer };

    explicit Diary(std::size_t steps)
        : m_pages(steps)
    {
    }

    /// `solved`: the step that the lab did last, or -1; `isSolving`: it still does.
    void note(const Event& event, int solved, bool isSolving);
    void beginStep()
    {
        m_lastAnswer.clear();
        m_lastCommandEvent = 0;
        m_hasReloaded = m_isRepair = false;
        m_complaining.clear();
    }
    /// The newest thing that the student did in this step; 0 = nothing yet.
    EventId lastCommand() const { return m_lastCommandEvent; }
    /// A node has read its files again in this step, which is no news where they are the same.
    bool hasReloaded() const { return m_hasReloaded; }
    /// The same of what the lab did for the student to find out.
    void noteSecret(const Event& event);
    /// "What you had to find out: the lab had cut the link from a to b."; empty if there was nothing.
    std::string secrets() const;
    /// A check or an invariant (`who`) says this now; empty: it has nothing against the student.
    void hear(std::size_t step, const std::string& who, const std::string& said, Remark remark);

    const std::vector<WrongWay>& wrongWays(std::size_t step) const { return m_pages[step].wrongWays; }
    const std::vector<std::string>& commands(std::size_t step) const { return m_pages[step].commands; }

private:
    struct Page {
        std::vector<WrongWay> wrongWays;
        std::vector<std::string> commands;
        std::map<std::string, std::string> heard; ///< what each of them said last
    };

    /// A reload, which does not say whose it is.
    std::optional<std::string> reloadOf(const Event& event);

    std::vector<Page> m_pages;
    std::set<std::string> m_starting; ///< nodes, which read their files by themselves
    std::vector<std::string> m_secrets;
    std::string m_lastAnswer; ///< as a sentence, if it is the last thing that the student did
    EventId m_lastCommandEvent = 0;
    std::set<std::string> m_complaining; ///< checks and invariants whose complaint of this step still stands
    bool m_isRepair = false; ///< one stood when the student acted last
    bool m_hasReloaded = false;
};

} // namespace halab::lab
