#pragma once

// Lets a lab's panes show any past moment of the run and return to live. It records the run and sits between the lab
// and the panes, which receive new state only while the playhead is live. The guide is not rewound.

#include "common/node_state/state_history.h"
#include "exercise/snapshot.h"
#include "gui/session/lab_access.h"
#include "gui/session/message_animator.h"
#include "gui/session/past_moment.h"
#include "gui/session/playhead.h"
#include "gui/session/view_history.h"
#include "gui/workspace/panes/instant_replay.h"

#include <QObject>
#include <QTimer>

#include <vector>

namespace halab::app {

class EventsPanel;
class EvidencePane;
class InspectorPanel;
class NodeTable;
class SequencePage;
class TimeControls;
class TopologyView;
struct TrialPicture;

class RewindController : public QObject {
    Q_OBJECT

public:
    /// The views that follow the playhead.
    struct Panes {
        TopologyView& topology;
        NodeTable& table;
        InspectorPanel& inspector;
        EventsPanel& events;
    };

    /// Creates the timeline and the sequence and evidence pages as children of `parent`, for the caller to add to a
    /// layout.
    RewindController(LabAccess& lab, const Panes& panes, QWidget* parent);

    TimeControls* timeControls() const { return m_timeControls; }
    SequencePage* sequence() const { return m_sequence; }
    EvidencePane* evidence() const { return m_evidence; }
    Playhead& playhead() { return m_playhead; }
    bool isLive() const { return m_playhead.isLive(); }
    /// Returns true if the node exists now or at the displayed moment.
    bool hasNode(const QString& name) const;
    /// Returns how far the playhead is behind the present, such as "PAST, 5.6 s ago".
    QString agoText() const;

    void clear();
    /// recordSnapshot() and recordEvents() store the lab's state for rewinding, without displaying it.
    void recordSnapshot(const lab::SnapshotPtr& snapshot) { m_history.add(*snapshot); }
    void recordEvents(const lab::EventBatch& events) { m_history.recordEventTimes(*events); }
    /// showSnapshot(), addEvents() and showMessages() pass an update to the panes when it is time to display it.
    void showSnapshot(const lab::SnapshotPtr& snapshot);
    void addEvents(const lab::EventBatch& events);
    void showMessages(const std::vector<MovingGlyph>& messages);
    void goToEvent(EventId id);
    /// Sets the finished step that the user is reviewing. The topology then uses that step's options for displaying
    /// node state. `step` is 0-based, or -1 if no step is being reviewed.
    void setReviewedStep(int step);
    /// Shows `moment` in the picture and the evidence, or `copy` in the picture. Shows the present if both are nullptr.
    void hold(const std::shared_ptr<const lab::StepOutcome>& moment, const std::shared_ptr<const TrialPicture>& copy);
    void replayLastAction();
    InstantReplay& replay() { return m_replay; }
    /// Sets what the cards display in a run without steps.
    void setDefaultDisplay(const lab::TopologyDisplayOptions& options) { m_defaultDisplay = options; }

    const StateHistory& stateHistory() const { return m_stateHistory; }

Q_SIGNALS:
    /// Emitted when the playhead has moved.
    void moved();
    /// Emitted when the run gets an action that replayLastAction() can show, and when it is cleared.
    void hasActionChanged(bool hasAction);
    void nodeSelected(const QString& node);

private:
    void showPlayheadMoment();
    /// Shows what the picture has while the playhead is live: the present, the held moment or the held copy.
    void showLivePicture();
    void showTopology(const lab::SnapshotPtr& snapshot, const PastMomentPtr& past = {});

    Panes m_panes;
    Playhead m_playhead;
    InstantReplay m_replay{m_playhead};
    Time m_lastActionAt = zeroTime;
    ViewHistory m_history;
    StateHistory m_stateHistory;
    int m_reviewedStep = -1;
    std::shared_ptr<const lab::StepOutcome> m_heldMoment;
    TopologyState m_heldState;
    std::shared_ptr<const TrialPicture> m_heldCopy;
    lab::TopologyDisplayOptions m_defaultDisplay;
    lab::SnapshotPtr m_latestSnapshot;
    TimeControls* m_timeControls;
    SequencePage* m_sequence;
    EvidencePane* m_evidence;
    /// Coalesces playhead moves, so that a drag redraws the panes at most once per event loop iteration.
    QTimer m_refreshTimer;
};

} // namespace halab::app
