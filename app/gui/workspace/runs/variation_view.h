#pragma once

// Shows a simulated variation: the topology view, with the story below it. Its nodes are
// read-only.

#include "common/node_state/state_history.h"
#include "gui/workspace/runs/variation_player.h"
#include "lab/words/step_timeline.h"

#include <QElapsedTimer>
#include <QTimer>
#include <QWidget>

class QPushButton;

namespace halab::app {

class StepTimelineView;
class StoryPage;
class TopologyView;
class WrapLabel;

class VariationView : public QWidget {
    Q_OBJECT

public:
    struct Texts {
        QString title;
        /// The question displayed while a “What if” scenario plays. The scenario's outcome replaces the question at the
        /// end.
        QString question;
        QString backLabel; ///< Label of the button that leaves the view.
    };

    explicit VariationView(QWidget* parent);

    /// Loads `played`, the result of a simulation such as a “What if” scenario, and shows the lab's state at its end.
    void showPlayed(const PlayedVariationPtr& played, const Texts& texts);
    /// Plays back the what-if run from its beginning. A long run is sped up, so that the playback takes at most 15
    /// seconds.
    void play();
    bool isPlaying() const { return m_frameTimer.isActive(); }

    TopologyView* topologyView() const { return m_topologyView; }
    StepTimelineView* timeline() const { return m_story; }
    QPushButton* backButton() const { return m_backButton; }

Q_SIGNALS:
    void backRequested();
    /// Emitted when the playback of the “What if” scenario ends. `outcome` is the displayed summary.
    void ended(const QString& outcome);

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeHeader();
    void advancePlayback();
    void showMoment(Time moment);
    void showEnd();
    /// Shows “Why?” for the notification of `group` that arrived at `received`, in place of the story.
    void explain(const QString& group, const QString& received);
    void closeExplanation();
    void showEventMoment(EventId id);

    PlayedVariationPtr m_played;
    lab::SnapshotPtr m_shownFrame; ///< The snapshot of the what-if run (m_played) that is currently on screen.
    Texts m_texts;
    StateHistory m_state;
    lab::StepTimelineBuilder m_timelineReader;
    QTimer m_frameTimer;
    QElapsedTimer m_playbackClock;
    WrapLabel *m_title = nullptr, *m_summary = nullptr, *m_details = nullptr;
    QPushButton *m_playButton = nullptr, *m_backButton = nullptr, *m_closeWhyButton = nullptr;
    TopologyView* m_topologyView;
    StepTimelineView* m_story;
    StoryPage* m_whyPage = nullptr; ///< Created on first use.
};

} // namespace halab::app
