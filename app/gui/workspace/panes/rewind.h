#pragma once

// Takes the panes of a lab back to any moment of its run, and to live again. Records the run, and stands between the
// lab and the panes: what is new reaches them only while it is live. The guide is not among them, it goes on.

#include "exercise/snapshot.h"
#include "gui/session/message_animator.h"
#include "gui/session/playhead.h"
#include "gui/session/view_history.h"
#include "gui/views/topology/state_history.h"
#include "gui/workspace/panes/replay.h"

#include <QObject>
#include <QTimer>

#include <vector>

namespace halab::app {

class EventsPanel;
class InspectorPanel;
class NodeTable;
class SequencePage;
class TimeLine;
class TopologyView;

class Rewind : public QObject {
    Q_OBJECT

public:
    struct Panes {
        TopologyView& picture;
        NodeTable& table;
        InspectorPanel& inspector;
        EventsPanel& events;
    };

    /// The time line and the lanes belong to `parent` until somebody puts them in their places.
    Rewind(const Panes& panes, QWidget* parent);

    TimeLine* timeLine() const { return m_timeLine; }
    SequencePage* sequence() const { return m_sequence; }
    Playhead& playhead() { return m_playhead; }
    bool isLive() const { return m_playhead.isLive(); }
    /// A node that there is now, or at the moment that is shown.
    bool hasNode(const QString& name) const;
    /// "PAST, 5.6 s ago".
    QString agoText() const;

    void clear();
    /// What the lab was like, for later.
    void record(const lab::SnapshotPtr& snapshot) { m_history.add(*snapshot); }
    void note(const lab::EventBatch& events) { m_history.note(*events); }
    /// What the panes may know by now.
    void show(const lab::SnapshotPtr& snapshot);
    void add(const lab::EventBatch& events);
    void showMessages(const std::vector<MovingGlyph>& messages);
    void goToEvent(EventId id);
    /// While somebody reads a finished step, from 0, the picture shows the state that this step is about. -1: none.
    void readStep(int step);
    /// The last seconds once more.
    void replay() { m_replay.start(); }

    const StateHistory& stateHistory() const { return m_state; }

Q_SIGNALS:
    void moved();
    void nodeChosen(const QString& node);

private:
    void showMoment();
    void showPicture(const lab::SnapshotPtr& snapshot);

    Panes m_panes;
    Playhead m_playhead;
    Replay m_replay{m_playhead};
    ViewHistory m_history;
    StateHistory m_state;
    int m_readStep = -1;
    lab::SnapshotPtr m_newest;
    TimeLine* m_timeLine;
    SequencePage* m_sequence;
    QTimer m_soon; ///< who drags sees each moment that there is time for
};

} // namespace halab::app
