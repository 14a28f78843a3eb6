#pragma once

// Tracks the students of a class and their progress. The owner passes in the time, so that tests can simulate a lesson
// instantly. The window saves a copy until the class is closed (see saved_class.h).

#include "base/time.h"
#include "classroom/messages.h"

#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace halab::classroom {

struct KeptClass;

/// One entry in the activity log of a seat.
struct Note {
    enum class Kind { Joined, Gone, Back, Step, Right, Wrong, Hint, Done, HintSent };

    Time at = zeroTime;
    Kind kind = Kind::Joined;
    int step = -1;
    /// The question ID and the student's answer. For HintSent, `value` is the hint's text.
    std::string question = {}, value = {};
    std::string lab = {}; ///< the ID of the lab that `step` belongs to

    bool operator==(const Note&) const = default;
};

/// A student's best progress in one exercise, and the period in which they worked on it.
struct Standing {
    Progress progress;
    Time begunAt = zeroTime, workedUntil = zeroTime;
};

/// One student in the class.
struct Seat {
    int number = 0;
    std::string name; ///< display name; limited in length and unique in the class
    std::string typed = {}; ///< the name before it was made unique
    Progress progress;
    Time joinedAt = zeroTime, heardAt = zeroTime;
    Time movedAt = zeroTime; ///< when the student last advanced, or last had no choice but to wait
    Time doneAt = zeroTime;
    bool isHere = true;
    bool hasLeft = false; ///< the student left on purpose
    bool isFrozen = false;
    std::map<std::string, int> hintsSent; ///< by lab ID
    std::deque<Note> notes; ///< oldest first
    std::map<std::string, Standing> results; ///< by lab ID, so that switching or restarting an exercise loses nothing
    Time taskAt = zeroTime;
    Hindrance hindrance = Hindrance::None;
    bool takesLabs = true; ///< false for older clients

    /// Returns the progress that counts for an exercise: a completed run, otherwise the open run once it has started,
    /// otherwise the best earlier run. Returns nullptr if the student never began it.
    const Progress* standingIn(const std::string& lab) const;
    const Answer* answerTo(const std::string& lab, const std::string& question) const; ///< nullptr if unanswered
    Duration stuckFor(Time now) const; ///< zero if the student is not stuck
    Duration timeTaken(Time now) const; ///< time spent on the open exercise, up to its completion
};

class Roster {
public:
    static constexpr std::size_t seatsMax = 120, notesMax = 50, resultsOfSeatMax = 60;
    /// A student counts as stuck after this long without a passed check, unless they are waiting for one.
    static constexpr std::chrono::minutes stuckAfter{3};
    /// A seat counts as disconnected after this long without a report. Clients report every second.
    static constexpr std::chrono::seconds goneAfter{6};
    /// Another window may take over a seat only after its holder has been silent for this long.
    static constexpr std::chrono::seconds freeAfter{4};

    /// `makeTicket` must return unguessable strings.
    explicit Roster(Task task, std::function<std::string()> makeTicket);

    // The students' side.
    /// Assigns a seat. A known ticket or a repeated request gets the same seat again, possibly with a corrected name.
    ///
    /// Fails with Limit if the class is full, with Timeout if the seat's previous window may still be active (retry),
    /// and with Unsupported if it is.
    Result<Welcome> join(const Joining& joining, Time now);
    /// Records a student's report and returns pending commands. Fails with NotFound for an unknown ticket, with
    /// Canceled if the teacher has removed the seat, and with Unsupported if another window holds it.
    Result<Reply> report(const Report& report, Time now);
    void leave(const std::string& ticket, Time now, const std::string& attempt = {});
    bool isSeated(const std::string& ticket) const { return m_tickets.contains(ticket); }

    // The teacher's side. Unknown seat numbers are ignored.
    void send(const std::vector<int>& seats, Order order);
    void freeze(const std::vector<int>& seats, bool isFrozen);
    void freezeAll(bool isFrozen); ///< also applies to students who join later
    /// Sets the task for students who join later, and sends it to all current ones.
    void setTask(const Task& task);
    const Task& task() const { return m_task; }
    void nameCourse(const std::string& course) { m_task.course = course; } ///< affects only students who join later
    /// Removes a seat. Its student is notified at the next report and may join again.
    void remove(int seat);

    /// Selects the one seat whose lab the teacher watches, or none for 0. Discards the previous preview.
    void watch(int seat);
    int watched() const { return m_watched; }
    const std::optional<Picture>& picture() const { return m_picture; } ///< std::nullopt until the first one arrives
    /// Returns true if the watched client has repeatedly sent no preview, which means that it is too old to support
    /// them.
    bool cannotBeWatched() const { return !m_picture && m_askedInVain >= asksMax; }

    /// Marks seats that have stopped reporting as disconnected. Returns true if any seat changed.
    bool look(Time now);

    const std::map<int, Seat>& seats() const { return m_seats; }
    std::string ticketOf(int seat) const; ///< empty if there is no such seat
    std::uint64_t lastOrder() const { return m_lastOrder; }
    /// Restores a saved class (see saved_class.h). Call it before anyone joins. The seats are disconnected until their
    /// students return.
    void goOnWith(const KeptClass& before);
    std::vector<int> numbers() const;
    std::uint64_t changes() const { return m_changes; } ///< increases whenever there is something new to show
    std::uint64_t pictures() const { return m_pictures; } ///< increases whenever the preview may have changed

private:
    /// The connection state that belongs to a ticket.
    struct Post {
        int seat = 0;
        std::deque<Order> orders; ///< not yet acknowledged
        /// client IDs of the window that holds the seat and of one that is trying to take it
        std::string holder = {}, claimant = {};
        Time claimedAt = zeroTime;

        bool isHeldAgainst(const std::string& attempt) const
        {
            return !holder.empty() && !attempt.empty() && holder != attempt;
        }
    };

    static constexpr int asksMax = 4;

    Status claim(Post& post, const std::string& attempt, Time now);
    void see(const Report& report);
    static void keepResult(Seat& seat, Time now);
    std::string freeName(const std::string& wanted, int seat) const;
    void rename(Seat& seat, const std::string& typed);
    /// Appends to the seat's activity log, and drops the oldest entry if the log is full.
    void note(Seat& seat, Note note);
    void compare(Seat& seat, const Progress& now, Time at);

    Task m_task;
    std::function<std::string()> m_makeTicket;
    std::map<int, Seat> m_seats;
    std::map<std::string, Post> m_tickets;
    std::set<std::string> m_removed; ///< tickets of removed seats
    std::map<std::string, std::string> m_attempts; ///< makes repeated join requests idempotent
    std::optional<Picture> m_picture; ///< from the watched seat
    std::uint64_t m_lastOrder = 0, m_changes = 0, m_pictures = 0;
    int m_watched = 0, m_askedInVain = 0;
    int m_lastSeat = 0;
    Time m_lookedAt = zeroTime; ///< also used as the timestamp of the teacher's actions
    bool m_isFrozen = false; ///< whether new seats start frozen
};

} // namespace halab::classroom
