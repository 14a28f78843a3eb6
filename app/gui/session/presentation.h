#pragma once

// What the window shows of a lab, and when. Between nodes a message takes less than a millisecond; the picture draws it
// for most of a second. What a message brings is therefore shown when it has landed in the picture, and not before.
//
// Events wait in the order of the trace: the first one that a message under way has caused holds back itself and all
// that follow. A node with waiting events is shown as it was before them, and so is the guide; every other node is
// shown as it is now. All views get the same, so none knows more than another. The lab itself runs on meanwhile; who
// waits too long (at high speeds, or after a chain of messages) is shown without more ado, so nothing piles up.
//
// A plain value that is told the time; LabController owns it and gives the views what take() returns.

#include "exercise/snapshot.h"
#include "gui/session/message_animator.h"

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>
#include <vector>

namespace halab::app {

class Presentation {
public:
    using Clock = MessageAnimator::Clock;

    /// What a node has answered to the window. It must not tell what the picture does not show yet.
    struct Answer {
        std::uint64_t number = 0;
        std::string node;
        std::string question; ///< a newer answer to the same question takes its place; empty: each counts
        std::function<void()> deliver;
    };

    /// What the views may know from now on.
    struct News {
        lab::EventBatch events; ///< null: none
        lab::SnapshotPtr snapshot; ///< null: as before
        std::vector<std::function<void()>> answers;
    };

    void clear();
    void addEvents(const lab::EventBatch& events, Clock::time_point now);
    void addSnapshot(const lab::SnapshotPtr& snapshot);
    void addAnswer(Answer answer, Clock::time_point now);
    void dropAnswer(std::uint64_t number);
    News take(Clock::time_point now);

    void setSpeed(double speed);
    /// Holds messages in the air, as soon as they have come `atLeast` this far. What they bring waits as well, until
    /// goOn(), landAll(), or until somebody does something: in a pause nothing happens by itself.
    void pause(Clock::time_point now, qreal atLeast = 0);
    void goOn(Clock::time_point now);
    bool isPaused() const { return m_isPaused; }
    /// Time has jumped: what was sent before this event and before this moment of the lab has long arrived.
    void landBefore(EventId event, Time at);
    /// Lets what is in the air land, though the pause goes on.
    void landAll();
    /// A message that brings something is on its way.
    bool isBehind() const { return !m_queue.empty(); }

    /// Shows the last message of weight once more, slowly; false where there was none.
    bool showAgain(Clock::time_point now);
    bool hasMessage() const { return !m_lastMessages.empty(); }

    const MessageAnimator& messages() const { return m_messages; }

private:
    using Place = std::uint64_t; ///< in the order in which things came

    struct Item {
        Place place = 0;
        Clock::time_point since;
        lab::EventBatch batch; ///< null: it is an answer
        std::size_t index = 0;
        bool isLaunched = false;
        Answer answer;

        const Event& event() const { return (*batch)[index]; }
    };
    struct Sent {
        std::string from;
        Time at = zeroTime; ///< of the lab
        bool isPull = false; ///< it brings its news to who sent it, as a scrape does
        bool isNews = false;
    };

    void noteCauses(const std::vector<Event>& events);
    void add(Item item, Clock::time_point now);
    bool mustWait(const Item& item, Clock::time_point now) const;
    bool hasLanded(EventId message) const;
    void launch(Item& item, Clock::time_point now);
    void rememberMessage(const Event& event);
    void pass(Item& item, Clock::time_point now);
    void passWhatMay(Clock::time_point now);
    bool isWaiting(const std::string& node) const { return m_waiting.contains(node); }
    bool isSomebodysDoing(const Event& event, Clock::time_point now) const;
    void count(const Item& item, int by);
    void forget();
    lab::EventBatch takeEvents();
    lab::SnapshotPtr compose();
    lab::SnapshotPtr before(Place place) const;
    lab::SnapshotPtr guideBefore(Place place) const;

    MessageAnimator m_messages;
    std::deque<Item> m_queue;
    std::vector<Item> m_ready; ///< passed, and not taken yet
    std::map<std::string, int> m_waiting; ///< node → its events in the queue that tell something
    std::deque<std::pair<Place, lab::SnapshotPtr>> m_snapshots;
    std::unordered_map<EventId, Sent> m_sent; ///< messages
    std::unordered_map<EventId, EventId> m_broughtBy; ///< event → the message without which it would not be
    std::vector<Event> m_lastMessages; ///< of one cause
    Place m_place = 0;
    Place m_stepSince = 0; ///< when the views heard of the step that is under way, or of the end
    double m_speed = 1;
    EventId m_landedBefore = 0;
    Time m_landedUntil = zeroTime;
    Clock::time_point m_pausedAt;
    bool m_isPaused = false, m_isLanding = false, m_isStale = false;
};

} // namespace halab::app
