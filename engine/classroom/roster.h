#pragma once

// Who is in the class, and how far. Told the time by who owns it, so that an hour of lesson is a millisecond in a test.
// The window keeps a copy until the class is closed (kept_class.h).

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

/// One line of what a seat has done.
struct Note {
    enum class Kind { Joined, Gone, Back, Step, Right, Wrong, Hint, Done, HintSent };

    Time at = zeroTime;
    Kind kind = Kind::Joined;
    int step = -1;
    std::string question = {}, value = {}; ///< of an answer; the text of a hint that was sent
    std::string lab = {}; ///< whose step it is

    bool operator==(const Note&) const = default;
};

/// How far somebody has come in an exercise at best, and when.
struct Standing {
    Progress progress;
    Time begunAt = zeroTime, workedUntil = zeroTime;
};

struct Seat {
    int number = 0;
    std::string name; ///< bounded; no two are the same
    std::string typed = {}; ///< the same as the student wrote it
    Progress progress;
    Time joinedAt = zeroTime, heardAt = zeroTime;
    Time movedAt = zeroTime; ///< something has passed, or nobody can do anything but wait
    Time doneAt = zeroTime;
    bool isHere = true;
    bool hasLeft = false; ///< on purpose
    bool isFrozen = false;
    std::map<std::string, int> hintsSent; ///< by exercise
    std::deque<Note> notes; ///< the newest last
    std::map<std::string, Standing> results; ///< by exercise: who begins another or the same anew loses nothing
    Time taskAt = zeroTime; ///< when it was told its exercise
    Hindrance hindrance = Hindrance::None;
    bool takesLabs = true; ///< older programs do not

    /// What counts in an exercise: the finished one, whatever is open now; else the open one once it has started;
    /// else the best. Null: it was never begun.
    const Progress* standingIn(const std::string& lab) const;
    const Answer* answerTo(const std::string& lab, const std::string& question) const; ///< null: none was given
    Duration stuckFor(Time now) const; ///< zero: not stuck
    Duration timeTaken(Time now) const; ///< for the open exercise, until it was done
};

class Roster {
public:
    static constexpr std::size_t seatsMax = 120, notesMax = 50, resultsOfSeatMax = 60;
    /// No check has passed for so long, and none is being waited for.
    static constexpr std::chrono::minutes stuckAfter{3};
    /// A student tells something every second.
    static constexpr std::chrono::seconds goneAfter{6};
    /// Another window gets a seat only when the one that has it is silent for so long.
    static constexpr std::chrono::seconds freeAfter{4};

    /// `makeTicket` gives texts that nobody can guess.
    explicit Roster(Task task, std::function<std::string()> makeTicket);

    // The students' side.
    /// With the ticket of a seat that seat again, whatever became of the connection; its name may have been corrected.
    /// The same for who asks once more because the answer was late.
    /// Limit: the class is full. Timeout: ask again, the seat's window may still be there. Unsupported: it is.
    Result<Welcome> join(const Joining& joining, Time now);
    /// NotFound: this class does not know the ticket. Canceled: the teacher has taken the seat away.
    /// Unsupported: another window has it now.
    Result<Reply> report(const Report& report, Time now);
    void leave(const std::string& ticket, Time now, const std::string& attempt = {});
    bool isSeated(const std::string& ticket) const { return m_tickets.contains(ticket); }

    // The teacher's side. Numbers that have no seat are ignored.
    void send(const std::vector<int>& seats, Order order);
    void freeze(const std::vector<int>& seats, bool isFrozen);
    void freezeAll(bool isFrozen); ///< and who joins from now on
    /// What who joins from now on begins with; the others are sent there.
    void setTask(const Task& task);
    const Task& task() const { return m_task; }
    void nameCourse(const std::string& course) { m_task.course = course; } ///< for who joins from now on
    /// Its place is free, and who sat there is told; they may join anew.
    void remove(int seat);

    /// Its lab is looked at, and no other; 0 = nobody's. What was seen before is forgotten.
    void watch(int seat);
    int watched() const { return m_watched; }
    const std::optional<Picture>& picture() const { return m_picture; } ///< null: none has come yet
    /// It was asked often enough: its program is older than this, and knows no pictures.
    bool cannotBeWatched() const { return !m_picture && m_askedInVain >= asksMax; }

    /// Notices who has not been heard of. True: somebody's state has changed.
    bool look(Time now);

    const std::map<int, Seat>& seats() const { return m_seats; }
    std::string ticketOf(int seat) const; ///< empty: there is no such seat
    std::uint64_t lastOrder() const { return m_lastOrder; }
    /// Goes on with a class that ended by mistake (kept_class.h): before anybody has joined. Its seats are away until
    /// their students come back.
    void goOnWith(const KeptClass& before);
    std::vector<int> numbers() const;
    std::uint64_t changes() const { return m_changes; } ///< grows whenever there is something new to show
    std::uint64_t pictures() const { return m_pictures; } ///< the same of who is looked at

private:
    struct Post {
        int seat = 0;
        std::deque<Order> orders; ///< not carried out yet
        std::string holder = {}, claimant = {}; ///< attempts: of the window that has the seat, and of one that wants it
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
    void note(Seat& seat, Note note);
    void compare(Seat& seat, const Progress& now, Time at);

    Task m_task;
    std::function<std::string()> m_makeTicket;
    std::map<int, Seat> m_seats;
    std::map<std::string, Post> m_tickets;
    std::set<std::string> m_removed; ///< tickets
    std::map<std::string, std::string> m_attempts; ///< to join, and the tickets that they got
    std::optional<Picture> m_picture; ///< of the seat that is looked at
    std::uint64_t m_lastOrder = 0, m_changes = 0, m_pictures = 0;
    int m_watched = 0, m_askedInVain = 0;
    int m_lastSeat = 0;
    Time m_lookedAt = zeroTime; ///< the time of what the teacher does
    bool m_isFrozen = false; ///< who joins now, too
};

} // namespace halab::classroom
