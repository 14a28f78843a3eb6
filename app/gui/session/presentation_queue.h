#pragma once

// Keeps the views in step with the message animations. A message between nodes takes less than a millisecond, but the
// topology view animates it for most of a second. Its effects are therefore shown only when the animation has ended.
//
// Events are queued in trace order. The first event caused by an in-flight message blocks itself and all later events.
// A node with queued events is shown in its state before them, and so is the guide. All other nodes show their current
// state. Every view gets the same data, so the views stay consistent. The lab keeps running meanwhile. An event that
// has waited too long (at high speed, or after a chain of messages) is released anyway, so the queue cannot build up.
//
// The class has no timer: callers pass in the time. LabController owns it and forwards the result of take() to the
// views.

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

/// Delays events, snapshots and API responses until the animated messages that caused them have arrived.
class PresentationQueue {
public:
    using Clock = MessageAnimator::Clock;

    /// A node's API response that is held back until the topology view has caught up with the node.
    struct PendingResponse {
        std::uint64_t requestId = 0;
        std::string node;
        /// Identifies responses that supersede each other: a newer response replaces a queued response with the same
        /// key. A response with an empty key is never replaced.
        std::string coalescingKey;
        /// Passes the response to its requester.
        std::function<void()> deliver;
    };

    /// The updates that are ready for the views.
    struct Updates {
        lab::EventBatch events; ///< The new trace events, or nullptr if there are none.
        lab::SnapshotPtr snapshot; ///< The new state of the lab, or nullptr if it has not changed.
        std::vector<std::function<void()>> responseCallbacks;
    };

    void clear();
    void addEvents(const lab::EventBatch& events, Clock::time_point now);
    void addSnapshot(const lab::SnapshotPtr& snapshot);
    void addResponse(PendingResponse response, Clock::time_point now);
    void dropResponse(std::uint64_t requestId);
    /// Advances the animations to `now` and returns the updates released since the last call.
    Updates take(Clock::time_point now);

    void setSpeed(double speed);
    /// Pauses the message animations. Each message stops once it has covered `minProgress` (0 to 1) of its path. The
    /// updates that the messages cause stay queued until resume(), landAll() or a user action, because nothing should
    /// happen on its own during a pause.
    void pause(Clock::time_point now, qreal minProgress = 0);
    void resume(Clock::time_point now);
    bool isPaused() const { return m_isPaused; }
    /// Ends the animations of old messages after a jump in time. A message counts as arrived if it was sent before
    /// `event` and also before lab time `at`.
    void landBefore(EventId event, Time at);
    /// Lets the in-flight messages arrive without ending the pause. Does nothing if no updates are waiting for a
    /// message.
    void landAll();
    /// Returns true if updates for the views are held back until an animated message reaches its destination.
    bool hasDelayedUpdates() const { return !m_queue.empty(); }

    /// Replays the last significant message in slow motion. Returns false if there is none.
    bool replayLastMessage(Clock::time_point now);
    bool hasMessageToReplay() const { return !m_lastMessages.empty(); }

    const MessageAnimator& animator() const { return m_animator; }

private:
    using Sequence = std::uint64_t; ///< Position of an event or response in order of arrival.

    /// A queued event or API response.
    struct Item {
        Sequence sequence = 0;
        Clock::time_point queuedAt;
        lab::EventBatch batch; ///< The batch that holds the event; nullptr if the item is a response.
        /// Index of the event in `batch`.
        std::size_t index = 0;
        /// Whether startAnimation() has handled this item.
        bool isLaunched = false;
        PendingResponse response;

        const Event& event() const { return (*batch)[index]; }
    };
    struct SentMessage {
        std::string from;
        Time at = zeroTime; ///< Lab time at which it was sent.
        /// True for a scrape. Unlike other messages, a scrape changes the state of the node that sent it.
        bool isPull = false;
        /// The message caused at least one non-routine event.
        bool hasEffect = false;
    };

    /// Records which message caused each event, and which messages had an effect.
    void trackCauses(const std::vector<Event>& events);
    /// Releases an event immediately if nothing blocks it, and otherwise queues it.
    void add(Item item, Clock::time_point now);
    /// Returns true if the message that caused `item` is still in flight and the item has not timed out. Items do not
    /// time out during a pause. A message with only routine effects blocks nothing.
    bool mustWait(const Item& item, Clock::time_point now) const;
    /// Returns true if the animated `message` counts as arrived because of a jump in time. This applies to messages
    /// sent before both the event and the time last passed to landBefore().
    bool hasLanded(EventId message) const;
    void startAnimation(Item& item, Clock::time_point now);
    void rememberForReplay(const Event& event);
    /// Moves `item` to m_ready and starts its animation, if it has one.
    void release(Item& item, Clock::time_point now);
    void releaseUnblocked(Clock::time_point now);
    bool hasQueuedEvents(const std::string& node) const { return m_queuedEventCounts.contains(node); }
    bool isUserActionDuringPause(const Event& event, Clock::time_point now) const;
    void adjustQueuedCount(const Item& item, int delta);
    /// Removes the records of messages that have arrived, and of the events that they caused.
    void pruneLandedMessages();
    /// Returns the events in m_ready as one batch, or nullptr if there are none.
    lab::EventBatch takeEvents();
    /// Builds the snapshot to display, so that the views do not run ahead of events that are still queued. Starts from
    /// the newest snapshot. Rolls each node and the exercise guide back to the state before the queued events. Routine
    /// events cause no rollback.
    lab::SnapshotPtr composeSnapshot();
    /// Returns the newest snapshot taken before item `sequence`, or the oldest snapshot if there is none.
    lab::SnapshotPtr snapshotBefore(Sequence sequence) const;
    /// Returns the snapshot that the exercise guide should show. Normally this is the newest snapshot taken before item
    /// `sequence`. If the views have already received the start of a later step, it is the first snapshot with that
    /// step, so that the guide never jumps back.
    lab::SnapshotPtr guideSnapshotBefore(Sequence sequence) const;

    MessageAnimator m_animator;
    std::deque<Item> m_queue;
    std::vector<Item> m_ready; ///< Released items that take() has not returned yet.
    std::map<std::string, int> m_queuedEventCounts; ///< Number of queued non-routine events by node name.
    /// Snapshots, each with the sequence number of the last item that preceded it.
    std::deque<std::pair<Sequence, lab::SnapshotPtr>> m_snapshots;
    /// The tracked messages between nodes, keyed by the ID of each message's send event.
    std::unordered_map<EventId, SentMessage> m_sentMessages;
    /// Maps an event to the message that caused it, directly or indirectly.
    std::unordered_map<EventId, EventId> m_causingMessage;
    std::vector<Event> m_lastMessages; ///< The send events for replayLastMessage(). All have the same cause.
    Sequence m_lastSequence = 0;
    /// Sequence number of the last released event that started a step or finished the lab.
    Sequence m_stepSequence = 0;
    double m_speed = 1;
    /// The event ID cutoff of the last jump in time, set by landBefore(). A message counts as arrived if it was sent
    /// before this event and before m_landedUntil.
    EventId m_landedBefore = 0;
    /// The cutoff in lab time for message animations, set by landBefore(). A message counts as arrived if it was sent
    /// before both this time and the event m_landedBefore.
    Time m_landedUntil = zeroTime;
    Clock::time_point m_pausedAt;
    bool m_isPaused = false, m_isDrainingQueue = false, m_isSnapshotStale = false;
};

} // namespace halab::app
